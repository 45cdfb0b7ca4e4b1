"""Copies of the files of an application's own bucket, with restic. These programs run in the image of the bucket."""
