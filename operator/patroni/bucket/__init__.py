"""The bucket for uploads: versitygw on a volume."""
