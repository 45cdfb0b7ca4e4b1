"""Backs up the files in an application's bucket with restic. The code calls each backup a "copy", and runs in the bucket pod's image."""
