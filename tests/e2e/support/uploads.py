"""Uploads files by signed links, as browsers do, until LEDGER.stop exists. Then reads back each one that was acknowledged.

    uploads.py ADDRESS:PORT LEDGER < the binding as JSON

LEDGER gets a line for each acknowledged upload. The result is printed as JSON."""
import concurrent.futures
import hashlib
import hmac
import http.client
import json
import os
import random
import sys
import time
import urllib.parse

HOST = "shop.example"
WRITERS = 4
MOST_SECONDS = 240


def link(binding, method, key):
    """Signature Version 4 in the query."""
    now = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    scope = [now[:8], binding["region"], "s3", "aws4_request"]
    path = urllib.parse.quote(f"/{binding['name']}/{key}")
    query = urllib.parse.urlencode({
        "X-Amz-Algorithm": "AWS4-HMAC-SHA256", "X-Amz-Credential": "/".join([binding["access-key-id"], *scope]),
        "X-Amz-Date": now, "X-Amz-Expires": 600, "X-Amz-SignedHeaders": "host"})
    request = f"{method}\n{path}\n{query}\nhost:{HOST}\n\nhost\nUNSIGNED-PAYLOAD"
    text = "\n".join(["AWS4-HMAC-SHA256", now, "/".join(scope), hashlib.sha256(request.encode()).hexdigest()])
    signature = ("AWS4" + binding["secret-access-key"]).encode()
    for part in [*scope, text]:
        signature = hmac.digest(signature, part.encode(), "sha256")
    return f"{path}?{query}&X-Amz-Signature={signature.hex()}"


def send(address, method, target, body=None):
    """The status is 0 if no complete response came."""
    connection = http.client.HTTPConnection(address, timeout=10)
    try:
        connection.request(method, target, body, {"Host": HOST})
        response = connection.getresponse()
        return response.status, {name.lower(): value for name, value in response.getheaders()}, response.read()
    except (OSError, http.client.HTTPException):
        return 0, {}, b""
    finally:
        connection.close()


def content_of(key):
    source = random.Random(key)
    return source.randbytes(source.randrange(1, 300_000))


def write(address, binding, ledger, writer):
    acknowledged, failed = [], []
    end = time.monotonic() + MOST_SECONDS
    while not os.path.exists(ledger + ".stop") and time.monotonic() < end:
        key = f"writer-{writer}/file {len(acknowledged) + len(failed)}.bin"
        if send(address, "PUT", link(binding, "PUT", key), content_of(key))[0] == 200:
            acknowledged.append(key)
            with open(ledger, "a") as lines:
                print(key, file=lines)
            time.sleep(0.02)
        else:
            failed.append(key)
            time.sleep(0.2)
    return acknowledged, failed


def read(address, binding, key):
    for _ in range(5):
        status, headers, body = send(address, "GET", link(binding, "GET", key))
        if 0 < status < 500:
            break
        time.sleep(0.5)
    return status, headers, body


def main(address, ledger):
    binding = json.load(sys.stdin)

    def state_of(key):
        status, _, body = read(address, binding, key)
        return "missing" if status != 200 else "intact" if body == content_of(key) else "damaged"

    with concurrent.futures.ThreadPoolExecutor(WRITERS) as pool:
        results = list(pool.map(lambda writer: write(address, binding, ledger, writer), range(WRITERS)))
        acknowledged, failed = ([key for result in results for key in result[part]] for part in (0, 1))
        lost = sum(state != "intact" for state in pool.map(state_of, acknowledged))
        damaged = sum(state == "damaged" for state in pool.map(state_of, failed))
    sample = acknowledged[0] if acknowledged else "none"
    print(json.dumps({"acknowledged": len(acknowledged), "lost": lost, "failed": len(failed), "damaged": damaged,
                      "headers": read(address, binding, sample)[1],
                      "unsignedStatus": send(address, "GET", link(binding, "GET", sample).split("?")[0])[0]}))


if __name__ == "__main__":
    main(*sys.argv[1:])
