"""Runs Django's management commands, as in `python -m saas migrate`."""
from django.core.management import execute_from_command_line

execute_from_command_line()
