"""The S3 bucket for an application's uploads. The S3 gateway versitygw serves it from a volume."""
