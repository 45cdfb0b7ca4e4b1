# mypy: allow-subclassing-any
from django.db import migrations, models


class Migration(migrations.Migration):
    initial = True

    operations = [
        migrations.CreateModel("Document", [
            ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
            ("text", models.TextField()),
            ("words", models.IntegerField(null=True)),
            ("runs", models.IntegerField(default=0)),
        ]),
        migrations.CreateModel("Total", [
            ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
            ("words", models.BigIntegerField()),
        ]),
    ]
