"""TLS certificates of a pod. Each pod signs its own with the application's CA, which the operator created, so a renewal needs
neither a new Secret nor a restart. Clients of PostgreSQL get the user's certificate instead, if one is mounted."""
import logging
import os
import ssl
import subprocess
import time

from . import contract, paths

COMMON_NAME = "scalableapp"
VALID_DAYS = 90
RENEW_AFTER_SECONDS = 30 * 86400
CLOCK_SKEW_SECONDS = 3600

CA = os.path.join(paths.MOUNTS, "ca", "ca.crt")
# Each of these files holds both a private key and its certificate, so that the two are replaced atomically.
OWN = os.path.join(paths.WORK, "own.pem")
FOR_CLIENTS = os.path.join(paths.WORK, "server.pem")
FROM_SIDECAR = os.path.join(paths.WORK, "signed.pem")

logger = logging.getLogger(__name__)


def issue(names: list[str], now: float, mount: str = "ca", is_client: bool = True) -> str:
    """Returns a new key and certificate as PEM. With `is_client`, the certificate can also log in to pgBackRest's servers, which give
    access to the data and the backups."""
    authority = os.path.join(paths.MOUNTS, mount, "ca")
    result = subprocess.run(
        [os.path.join(paths.BIN, "openssl"), "req", "-config", os.devnull, "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
         "-noenc", "-keyout", "/dev/stdout", "-subj", "/CN=" + COMMON_NAME, "-CA", authority + ".crt", "-CAkey", authority + ".key",
         "-not_before", time.strftime("%Y%m%d%H%M%SZ", time.gmtime(now - CLOCK_SKEW_SECONDS)), "-days", str(VALID_DAYS),
         "-addext", "subjectAltName=" + ",".join("DNS:" + name for name in names),
         "-addext", "keyUsage=critical,digitalSignature", "-addext", "extendedKeyUsage=serverAuth" + ",clientAuth" * is_client],
        env={"OPENSSL_CONF": os.devnull}, capture_output=True, text=True, check=False)
    if result.returncode != 0:
        raise OSError(f"cannot sign a certificate with {authority}.crt and its key")
    return result.stdout


def loads(pem: str) -> bool:
    """Whether the key and certificate can be loaded. A server would not start with broken ones."""
    paths.write_private("candidate.pem", pem)
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(os.path.join(paths.WORK, "candidate.pem"), password="")
    except ssl.SSLError:
        return False
    return True


def dates_of(pem: str) -> contract.CertificateTag | None:
    """Returns the validity dates of the first certificate in `pem`, which is the server's."""
    result = subprocess.run([os.path.join(paths.BIN, "openssl"), "x509", "-noout", "-dates"], input=pem, env={"OPENSSL_CONF": os.devnull},
                            capture_output=True, text=True, check=False)
    try:
        begin, end = (ssl.cert_time_to_seconds(line.partition("=")[2]) for line in result.stdout.splitlines())
    except ValueError:
        logger.warning("cannot read the dates of the certificate in the Secret of `tls.secretName`")
        return None
    return contract.CertificateTag(not_before=begin, not_after=end)


class Signer:
    def __init__(self, names: list[str], is_client: bool = True) -> None:
        self._names, self._is_client = names, is_client
        self._pem = ""
        self._issued_at = 0.0
        self._issued_by: str | None = None

    def current(self, now: float) -> str:
        authority = paths.secret("ca", "ca.crt")
        # The certificate is also renewed if the clock was set back, because it would not be valid yet.
        is_current = -CLOCK_SKEW_SECONDS / 2 < now - self._issued_at < RENEW_AFTER_SECONDS
        if not self._pem or authority != self._issued_by or not is_current:
            self._pem, self._issued_at, self._issued_by = issue(self._names, now, is_client=self._is_client), now, authority
        return self._pem


def from_sidecar() -> str:
    """Returns the certificate that the sidecar signed. It waits for the first one, because both containers start together."""
    while not os.path.exists(FROM_SIDECAR):
        time.sleep(0.1)
    with open(FROM_SIDECAR, encoding="ascii") as file:
        return file.read()


class Certificates:
    def __init__(self, names: list[str], has_sidecar: bool = False) -> None:
        self.users_is_invalid = False
        self.users_dates: contract.CertificateTag | None = None
        self._signer = None if has_sidecar else Signer(names)
        self._users_checked: str | None = None
        self._users_valid: str | None = None

    def refresh(self, now: float) -> bool:
        """Updates the certificate files. Returns True if one has changed, so that the servers have to reload."""
        own = self._signer.current(now) if self._signer else from_sidecar()
        if os.path.isdir(os.path.join(paths.MOUNTS, "tls")):
            self._check_users(f"{paths.secret('tls', 'tls.key')}\n{paths.secret('tls', 'tls.crt')}\n")
        changed = paths.write_private(os.path.basename(OWN), own)
        return paths.write_private(os.path.basename(FOR_CLIENTS), self._users_valid or own) or changed

    def _check_users(self, pem: str) -> None:
        if pem == self._users_checked:
            return
        self._users_checked, self.users_is_invalid = pem, not loads(pem)
        if self.users_is_invalid:
            logger.error("the Secret of `tls.secretName` has no matching tls.crt and tls.key: keeping the previous certificate")
        else:
            self._users_valid, self.users_dates = pem, dates_of(pem)
