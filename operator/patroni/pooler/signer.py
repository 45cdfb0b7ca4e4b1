"""python3 -m pooler.signer NAME...: the sidecar that signs and renews PgBouncer's server certificate. PgBouncer is exposed to the
application's network, so its container gets neither the CA's key nor a certificate that could log in as a client."""
import os
import sys
import time

from .. import certificates, paths, termination

CHECK_EVERY_SECONDS = 10


def main() -> None:
    signer = certificates.Signer(sys.argv[1:], is_client=False)
    while True:
        paths.write_private(os.path.basename(certificates.FROM_SIDECAR), signer.current(time.time()))
        time.sleep(CHECK_EVERY_SECONDS)


if __name__ == "__main__":
    with termination.reported():
        main()
