"""The migration of the release that the end-to-end test rolls out."""
from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("words", "0002_order")]
    operations = [migrations.RunSQL("ALTER TABLE words_document ADD COLUMN title text")]
