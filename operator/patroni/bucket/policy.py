"""The bucket's policy, which only the operator sets. The application has all its rights from the policy, so one that it wrote could
lock it out, or publish its files."""
import json

ARN = "arn:aws:s3:::"
RESERVED_ACTIONS = ["s3:PutBucketPolicy", "s3:DeleteBucketPolicy", "s3:DeleteBucket", "s3:PutBucketObjectLockConfiguration"]
# Keys that name the bucket's own folder, or versitygw's folder for uploads in progress.
RESERVED_KEYS = ["*/", "*/.sgwtmp", "*/.sgwtmp/*"]


def statement(effect: str, principal: str, actions: list[str], resources: list[str]) -> dict[str, object]:
    return {"Effect": effect, "Principal": {"AWS": principal}, "Action": actions, "Resource": [ARN + one for one in resources]}


def document(name: str, key_id: str, public_prefixes: list[str]) -> bytes:
    """Returns the policy. The application's statements name no bucket, so they also hold under the bucket's earlier names."""
    statements = [statement("Allow", key_id, ["s3:*"], ["*"]), statement("Deny", key_id, RESERVED_ACTIONS, ["*"]),
                  statement("Deny", key_id, ["s3:PutObject", "s3:DeleteObject"], RESERVED_KEYS)]
    if public_prefixes:
        statements.append(statement("Allow", "*", ["s3:GetObject"], [f"{name}/{prefix}*" for prefix in public_prefixes]))
    return json.dumps({"Version": "2012-10-17", "Statement": statements}, separators=(",", ":")).encode()
