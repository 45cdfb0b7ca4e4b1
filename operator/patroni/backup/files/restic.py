"""Configures and runs restic. Secrets go into its environment, never into arguments, and are removed from its messages."""
import dataclasses
import json
import os
import re
import signal
import socket
import ssl
import subprocess
import tempfile
from typing import IO

from ... import contract, network, paths
from .. import pgbackrest, stores
from ..pgbackrest import Problem

BUNDLE = os.path.dirname(paths.BIN)
FOLDER = "files"  # restic's folder in the repository, beside pgBackRest's folders
SERVER_PORT = 8000
AUTHORITY = os.path.join(paths.MOUNTS, "authority", "ca.crt")  # the CA of the restic rest-server in the backup pod
USER = "files"
FILES_SKIPPED, NO_REPOSITORY, LOCKED, WRONG_PASSWORD = 3, 10, 11, 12
SECRET_VARIABLES = ("RESTIC_PASSWORD", "RESTIC_REST_PASSWORD", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN",
                    "AZURE_ACCOUNT_KEY", "AZURE_ACCOUNT_SAS")
TEST_OPTIONS = os.environ.get("SCALABLEAPP_RESTIC_OPTIONS", "").split()  # extra options for tests against storage emulators
READ_OF_ERRORS = 65536  # the most bytes of stderr to read; restic prints a line for each file that fails


def command_of(program: str) -> list[str]:
    """Returns the command that runs a program through the ld.so shipped with it, because the image has no dynamic loader in the usual
    place."""
    tools = os.path.join(BUNDLE, "lib", "tools")
    return [os.path.join(tools, "ld.so"), "--inhibit-cache", "--library-path", tools,
            os.path.join(os.path.dirname(BUNDLE), "bucket", "bin", program)]


def one_line(text: str, secrets: list[str]) -> str:
    lines = [line.strip() for line in text.split("\n") if line.strip()] or ["it printed no reason"]
    # The line "Fatal: There were N errors" of a failed restore is skipped, because it gives no cause.
    line = next((one for one in lines if one.startswith("Fatal: ") and "There were" not in one), lines[0]).replace("Fatal: ", "")
    line = re.sub(r"(create|unable to open) repository at \S+( failed)?: ", "", line)
    line = " ".join([line, *re.findall(r"^(?:RESPONSE|ERROR CODE:) (.*)", text, re.MULTILINE)[:2]])  # Azure puts details on further lines
    line = re.sub(r"\?\w+=[^\s\"]+", "", line)  # removes URL queries, which may hold an Azure SAS token
    for secret in secrets:
        line = line.replace(secret, "***")
    return re.sub(r"[^ -~]", "?", line)[:pgbackrest.LONGEST_MESSAGE]


def skipped_only_deleted_files(errors: IO[bytes]) -> bool:
    """Whether all errors are about files that the application deleted during the snapshot, which is then still complete."""
    errors.seek(0)
    harmless = re.compile(rb"(no such file or directory|not a directory|^Warning: at least one source file could not be read|^)$")
    return all(harmless.search(line.strip()) for line in errors)


def inherited_environment(repository: str) -> dict[str, str]:
    """Returns this process's environment for restic, without the proxy variables if the repository is inside the cluster."""
    host = re.search(r"://([\w.-]+)", repository)
    is_direct = host is not None and network.is_in_cluster(host[1])
    return {name: value for name, value in os.environ.items() if not (is_direct and name.lower() in ("http_proxy", "https_proxy"))}


@dataclasses.dataclass(frozen=True)
class Restic:
    environment: dict[str, str]
    options: tuple[str, ...] = ()

    def run(self, *arguments: str, timeout: float | None = 120, cwd: str | None = None) -> str:
        # GOMAXPROCS and GOGC are set low to limit restic's memory use.
        environment = {**inherited_environment(self.environment.get("RESTIC_REPOSITORY", "")), "GOMAXPROCS": "2", "GOGC": "25",
                       "RESTIC_CACHE_DIR": os.path.join(tempfile.gettempdir(), "restic"), **self.environment}
        command = [*command_of("restic"), "--quiet", *TEST_OPTIONS, *self.options, *arguments]
        with tempfile.TemporaryFile() as errors:
            try:
                result = subprocess.run(command, env=environment, cwd=cwd,
                                        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=errors, timeout=timeout, check=False)
                if result.returncode == 0 or (arguments[0] == "backup" and result.returncode == FILES_SKIPPED and
                                              skipped_only_deleted_files(errors)):
                    return result.stdout.decode(errors="replace")
                code, what = result.returncode, "failed"
            except subprocess.TimeoutExpired:
                code, what = 0, f"did not finish in {timeout} s"
            errors.seek(0)
            text = errors.read(READ_OF_ERRORS).decode(errors="surrogateescape")
        if code == -signal.SIGKILL:
            raise Problem("BackupFailed", f"restic {arguments[0]} was killed, probably for lack of memory: raise "
                                          "`database.backup.resources.limits.memory`", code)
        if code == WRONG_PASSWORD:
            raise Problem("WrongPassphrase", "the passphrase does not decrypt the copies of the files", code)
        if text.startswith('{"message_type":"exit_error"'):  # with --json, restic prints its error as JSON
            text = json.JSONDecoder().raw_decode(text)[0]["message"]
        secrets = [self.environment[name] for name in SECRET_VARIABLES if name in self.environment]
        raise Problem("RepositoryUnavailable", f"restic {arguments[0]} {what}: {one_line(text, secrets)}", code)


def with_scheme(endpoint: str) -> str:
    return endpoint if "://" in endpoint else "https://" + endpoint


def renamed(options: pgbackrest.Options, names: dict[str, str]) -> dict[str, str]:
    return {variable: options[option] for variable, option in names.items() if option in options}


def in_s3(options: pgbackrest.Options, path: str) -> Restic:
    """Configures restic for S3. Without access keys, restic uses the pod's cloud identity, from the same variables as pgBackRest."""
    keys = renamed(options, {"AWS_ACCESS_KEY_ID": "repo1-s3-key", "AWS_SECRET_ACCESS_KEY": "repo1-s3-key-secret",
                             "AWS_SESSION_TOKEN": "repo1-s3-token"})
    region = options["repo1-s3-region"]
    return Restic({"RESTIC_REPOSITORY": f"s3:{with_scheme(options['repo1-s3-endpoint'])}/{options['repo1-s3-bucket']}/{path}",
                   "AWS_REGION": os.environ.get("AWS_REGION") or region, **keys},
                  ("--option=s3.region=" + region,
                   "--option=s3.bucket-lookup=" + ("path" if options["repo1-s3-uri-style"] == "path" else "dns")))


def in_gcs(options: pgbackrest.Options, path: str) -> Restic:
    environment = {"RESTIC_REPOSITORY": f"gs:{options['repo1-gcs-bucket']}:/{path}"}
    if "repo1-gcs-key" in options:
        with open(options["repo1-gcs-key"], encoding="utf-8") as file:
            paths.write_private("restic-key.json", json.dumps({"type": "service_account", **json.load(file)}))
        environment["GOOGLE_APPLICATION_CREDENTIALS"] = os.path.join(paths.WORK, "restic-key.json")
    if "repo1-gcs-endpoint" in options:
        environment["STORAGE_EMULATOR_HOST"] = with_scheme(options["repo1-gcs-endpoint"])  # the only way to set the GCS client's endpoint
    return Restic(environment)


def in_azure(options: pgbackrest.Options, path: str) -> Restic:
    key = "AZURE_ACCOUNT_SAS" if options["repo1-azure-key-type"] == "sas" else "AZURE_ACCOUNT_KEY"
    environment = {"RESTIC_REPOSITORY": f"azure:{options['repo1-azure-container']}:/{path}",
                   **renamed(options, {"AZURE_ACCOUNT_NAME": "repo1-azure-account", key: "repo1-azure-key"})}
    if "repo1-azure-endpoint" in options:
        endpoint = with_scheme(options["repo1-azure-endpoint"])
        if not endpoint.startswith("https://blob."):
            raise Problem("RepositoryUnavailable", f'restic cannot use the `azure.endpoint` "{endpoint}": write it as https://blob.DOMAIN')
        environment["AZURE_ENDPOINT_SUFFIX"] = endpoint.removeprefix("https://blob.")
    return Restic(environment)


def in_bucket(options: pgbackrest.Options, path: str) -> Restic:
    """Configures restic from pgBackRest's `options` for the same bucket. `path` is the folder of the database's backups."""
    store = {"s3": in_s3, "gcs": in_gcs, "azure": in_azure}[options["repo1-type"]](options, f"{path}/{FOLDER}")
    return Restic({**store.environment, **renamed(options, {"RESTIC_PASSWORD": "repo1-cipher-pass",
                                                            "SSL_CERT_FILE": "repo1-storage-ca-file"})}, store.options)


def unreachable(host: str) -> str:
    """Returns why restic's rest-server in the backup pod is unreachable, or "". This fails fast, whereas restic retries for 15 minutes."""
    try:
        with socket.create_connection((host, SERVER_PORT), timeout=5) as connection:
            ssl.create_default_context(cafile=AUTHORITY).wrap_socket(connection, server_hostname=host).close()
        return ""
    except OSError as error:
        return f"{host}:{SERVER_PORT} does not answer ({error.strerror or error})"


def on_volume(location: contract.Location, prefix: str = "") -> Restic:
    return Restic({"RESTIC_REPOSITORY": f"rest:https://{location.host}:{SERVER_PORT}/", "RESTIC_REST_USERNAME": USER,
                   "RESTIC_REST_PASSWORD": os.environ["AGENT_PASSWORD"], "SSL_CERT_FILE": AUTHORITY,
                   "RESTIC_PASSWORD": stores.encryption(location, prefix)["repo1-cipher-pass"]})
