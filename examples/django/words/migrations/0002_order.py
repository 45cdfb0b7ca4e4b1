# mypy: allow-subclassing-any
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("words", "0001_initial"), migrations.swappable_dependency(settings.AUTH_USER_MODEL)]

    operations = [
        migrations.CreateModel("Order", [
            ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
            ("user", models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE)),
            ("item", models.CharField(max_length=100)),
        ]),
    ]
