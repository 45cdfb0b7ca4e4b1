"""The bucket's access policy, which only the operator may set. A policy written by the application could lock the application out, or
publish its files."""
import json

ARN = "arn:aws:s3:::"
RESERVED_ACTIONS = ["s3:PutBucketPolicy", "s3:DeleteBucketPolicy", "s3:DeleteBucket", "s3:PutBucketObjectLockConfiguration"]
# Keys that the application must not write: the bucket's own folder, and the S3 gateway's (versitygw) folder for unfinished uploads.
RESERVED_KEYS = ["*/", "*/.sgwtmp", "*/.sgwtmp/*"]


def statement(effect: str, principal: str, actions: list[str], resources: list[str]) -> dict[str, object]:
    return {"Effect": effect, "Principal": {"AWS": principal}, "Action": actions, "Resource": [ARN + one for one in resources]}


def document(name: str, key_id: str, public_prefixes: list[str]) -> bytes:
    """Returns the policy as JSON. The rules for the application's access key, `key_id`, match any bucket name, because pods of the previous
    release still use the old name after the bucket is renamed."""
    statements = [statement("Allow", key_id, ["s3:*"], ["*"]), statement("Deny", key_id, RESERVED_ACTIONS, ["*"]),
                  statement("Deny", key_id, ["s3:PutObject", "s3:DeleteObject"], RESERVED_KEYS)]
    if public_prefixes:
        statements.append(statement("Allow", "*", ["s3:GetObject"], [f"{name}/{prefix}*" for prefix in public_prefixes]))
    return json.dumps({"Version": "2012-10-17", "Statement": statements}, separators=(",", ":")).encode()
