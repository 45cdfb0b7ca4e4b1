"""What the operator and the bundle tell each other: settings go to the bundle, and tags come back. tests/contract has examples of both.

Pods keep their bundle when the operator is upgraded or rolled back, so each side meets older and newer versions of the other. Never
rename a key or change its meaning, and give a new setting a default. A field's key is its name in camelCase. A field that is None is
not sent."""
import dataclasses
import functools
import json
import logging
import re
import types
import typing
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NoReturn, TypeVar

# The protocol version. It rises when the other side has to know about a new capability.
PROTOCOL = 1
STOPPING_HEADER = "Scalableapp-Stopping"  # in the requests of the preStop hook

Block = TypeVar("Block")

logger = logging.getLogger(__name__)


# Settings of a repository of backups.

@dataclass(frozen=True)
class Bucket:
    bucket: str
    path: str
    endpoint: str = ""  # empty for the provider's default
    secret_name: str = ""  # if empty, the pod's own identity is used
    region: str = ""  # only for S3
    account: str = ""  # only for Azure


@dataclass(frozen=True, kw_only=True)
class Location:
    """One bucket, or the host of a backup pod that has the repository on its volume."""
    s3: Bucket | None = None
    gcs: Bucket | None = None
    azure: Bucket | None = None
    host: str = ""
    encryption_secret_name: str = ""


@dataclass(frozen=True, kw_only=True)
class Repository(Location):
    id: str


@dataclass(frozen=True, kw_only=True)
class RestoreSource(Location):
    ca_secret_name: str = ""
    folder: str = ""  # the subfolder of a further cluster of shards, below the bucket's path
    own_uid: str = ""  # the UID of the restoring application, whose own folder is never the source


@dataclass(frozen=True)
class Restore:
    source: RestoreSource
    target_time: str  # empty for the end of the archive
    for_: str  # the namespace and the name of the application that restores
    allow_damaged: bool = False


# Settings of a member's duties.

@dataclass(frozen=True)
class DeclaredDatabase:
    name: str
    extensions: tuple[str, ...]


@dataclass(frozen=True)
class DeclaredRole:
    name: str
    access: str


@dataclass(frozen=True)
class Objects:
    id: str
    owner: str  # the comment that marks a role whose password this application has set
    extensions: tuple[str, ...]
    preloaded: tuple[str, ...]
    databases: tuple[DeclaredDatabase, ...]
    roles: tuple[DeclaredRole, ...]
    cluster: int = 0


@dataclass(frozen=True)
class Import:
    id: str
    request: str  # a requested cutover or cancellation; empty if there is none


@dataclass(frozen=True)
class ShardedTable:
    name: str
    key: str
    # Names of indexes. They decide no row's shard, so a split may go on after they change.
    unique_within_shard: tuple[str, ...] | None = field(default=None, compare=False)


@dataclass(frozen=True)
class Tables:
    """The sharded and the copied tables. They are also stored in the table scalableapp_sharding."""
    sharded: tuple[ShardedTable, ...]
    copied: tuple[str, ...]


@dataclass(frozen=True)
class Hosts:
    """A cluster's host names. They are also stored in the table scalableapp_sharding, where the poolers read them."""
    write: str
    read: str


FAILED_MIGRATION = "the failed migration"  # `Sharding.hold` while no Job of a failed migration runs


@dataclass(frozen=True)
class Sharding:
    id: str
    logical_shards: int
    created_sharded: bool
    tables: Tables
    extensions: tuple[str, ...]
    hosts: Mapping[str, Hosts]  # by the cluster's number
    target: Mapping[str, int]  # the cluster of each shard and database
    ready: tuple[int, ...]
    accepting: tuple[int, ...]  # the ready clusters to which data may move
    paused: bool
    hold: str  # the migration that moves wait for; empty if there is none
    backups: bool
    connections: int  # the connections that one pooler may open to one cluster
    two_regions: bool = False
    pools: Mapping[str, int] | None = None  # one pooler's pool size for each database name, by cluster number
    app_pool: int | None = None
    migration_is_due: bool = False  # `tables` may be ahead of the schema


@dataclass(frozen=True)
class Sibling:
    """Another cluster of shards in this region."""
    scope: str  # the cluster's scope in Patroni
    host: str  # the host of the same cluster in the other region
    port: int


@dataclass(frozen=True)
class Regions:
    name: str
    primary: str
    term: int
    peer: str = ""  # the other region's name; empty if this is the only region
    host: str = ""
    port: int = 0
    force_term: int = field(default=0, metadata={"key": "force_term"})
    discard_term: int = field(default=0, metadata={"key": "discard_term"})
    drained: bool = False  # the operator has stopped the jobs for a handover
    purge: str = ""
    release: str = ""
    migrated: bool = False
    cluster: int | None = None  # only with sharding
    siblings: Mapping[str, Sibling] | None = None  # by number
    releases: str = ""  # the canary's verdicts, for the other region
    flushed: int | None = None  # the term of the last takeover after which Redis was flushed; None without Redis
    jobs: Mapping[str, int] | None = None  # with `drained`: the time up to which this region has started each job's runs


@dataclass(frozen=True)
class GuardedRun:
    id: str  # identifies one attempt to migrate
    max_block_seconds: int
    accept: bool  # if true, the guards only report and stop nothing


@dataclass(frozen=True)
class Guard:
    release: str  # changes when another release has rolled out
    run: GuardedRun | None = None
    canary: bool | None = None  # pods of a release that is being tested may send statements


# One document for each reader.

@dataclass(frozen=True)
class Settings:
    """The base of every document."""
    protocol: int = field(default=0, kw_only=True)


@dataclass(frozen=True)
class MemberSettings(Settings):
    """JSON text under `scalableapp` in Patroni's dynamic configuration. It changes while the member runs."""
    backup_server: bool = False
    archive: Repository | None = None
    most_waiting_mib: int | None = None  # unarchived WAL beyond this size is discarded
    objects: Objects | None = None
    import_: Import | None = None
    poolers: str = ""  # the label selector of the poolers that can be paused
    report_disk_usage: bool = False
    cluster: int | None = None  # only with sharding
    sharding: Sharding | None = None  # only on cluster 0
    regions: Regions | None = None
    confirmed_major: int | None = None
    guard: Guard | None = None
    masking: bool = False  # a copy has its data, and its mask has not succeeded yet
    archive_instance: str = ""  # only members whose tag `instance` has this value may archive; if empty, all may
    hold_jobs: bool = False  # the subscriptions and pg_cron jobs that a restore has switched off stay off


@dataclass(frozen=True)
class StartSettings(Settings):
    """Under `scalableapp` in patroni.yml. A member reads it when it starts."""
    tls_names: tuple[str, ...] = ("localhost",)
    reindex: bool = False
    restore: Restore | None = None


@dataclass(frozen=True)
class PoolerSettings(Settings):
    mode: str
    max_client_connections: int
    pool_size: int
    tls_required: bool
    tls_names: tuple[str, ...]
    write_host: str
    read_host: str
    second_host: str | None = None  # the host of cluster 1
    peers_host: str | None = None
    has_signer: bool = False
    protects_statements: bool = False  # only the bundle of 0.8 depends on it
    longest_pause_seconds: float | None = field(default=None, metadata={"only_in_tests": True})


@dataclass(frozen=True)
class BackupSettings(Settings):
    repository: Repository
    retention_days: int
    members: str  # the members' headless Service
    data_directory: str
    sockets: str
    volume_path: str
    tls_names: tuple[str, ...]


@dataclass(frozen=True)
class RehearsalSettings(Settings):
    repository: Repository
    data_directory: str
    query: str


@dataclass(frozen=True)
class UpgradeSettings(Settings):
    from_: str
    to: str
    member: str  # the member whose volume is upgraded
    primary: str
    backup: str  # the backup pod's host
    volume_gib: int
    follows: bool = False  # the data is copied from the other region instead of converted


# Tags.

@dataclass(frozen=True)
class ArchiveTag:
    id: str | None = None  # identifies the repository that this primary archives to
    error: str | None = None
    keeps_serving: bool | None = None
    discarded_at: int | None = None  # seconds since 1970, like stalled_since
    stalled_since: int | None = None
    minutes_left: int | None = None
    credentials: str | None = None  # the kind of credentials
    refuses_writes_since: int | None = None


@dataclass(frozen=True)
class ChecksumFailureTag:
    database: str  # empty for a catalog that all databases share
    at: int  # seconds since 1970


@dataclass(frozen=True)
class ObjectsTag:
    id: str  # the ID of the settings that this tag answers
    reason: str | None = None
    subject: str | None = None
    message: str | None = None
    need_password: tuple[str, ...] | None = None


@dataclass(frozen=True)
class RestoredTag:
    """The result of a restore. It is also the content of restored.json."""
    backup: str | None = None
    last_transaction_at: str | None = None
    for_: str | None = None
    target_time: str | None = None
    finished_at: str | None = None
    seconds: int | None = None


@dataclass(frozen=True, kw_only=True)
class ImportTag:
    copies: int | None = None
    request: str | None = None  # the last request that was answered
    refusal: str | None = None
    source_lost: bool | None = None
    step: str
    problem: str = ""
    warning: str | None = None
    slot: str | None = None
    tables: int | None = None
    copied_tables: int | None = None
    lag_mib: int | None = None
    estimate: str | None = None  # a sentence about the time and space that the copy needs


@dataclass(frozen=True)
class KeptCopy:
    name: str
    cluster: int
    why: str


@dataclass(frozen=True)
class Finding:
    reason: str
    message: str


@dataclass(frozen=True)
class RunningMove:
    name: str
    to: int
    step: str


@dataclass(frozen=True)
class FinishedMove:
    name: str
    cluster: int
    seconds: int
    pause_milliseconds: int


@dataclass(frozen=True)
class ShardsTag:
    shards: tuple[int, ...] | None = None  # each shard's cluster; -1 while still in `app`, -2 if on no cluster
    epochs: tuple[int, ...] | None = None
    databases: Mapping[str, int] | None = None
    empty: tuple[int, ...] | None = None  # the clusters that hold no data
    type_changes: int | None = None
    old_copies: bool | None = None
    kept: tuple[KeptCopy, ...] | None = None
    split: bool | None = None
    split_first: bool | None = None
    findings: tuple[Finding, ...] | None = None
    id: str | None = None  # the ID of the settings that this tag answers
    routed: int | None = None  # how many database names the poolers know
    held: str | None = None
    problem: str | None = None
    move: RunningMove | None = None
    last: FinishedMove | None = None
    shared_lag_seconds: int | None = None  # the lag of `copiedTables` in the slowest shard


@dataclass(frozen=True)
class ShardLoadTag:
    size_mib: Mapping[str, int]
    rate: Mapping[str, int]  # transactions a second


@dataclass(frozen=True)
class CollationTag:
    """The libraries and CPU with which the indexes were built. It is also the content of collation.json."""
    libc: str | None = None
    icu: str | None = None
    architecture: str | None = None
    uses: tuple[str, ...] | None = None


@dataclass(frozen=True)
class RegionTag:
    state: str | None = None
    writable: bool | None = None
    peer_writes: bool | None = None
    reason: str | None = None
    message: str | None = None
    in_sync: bool | None = None
    behind_bytes: int | None = None
    last_caught_up: int | None = None  # seconds since 1970
    primary: str | None = None
    term: int | None = None
    forced: int | None = None
    peer_purge: str | None = None
    release: str | None = None
    no_data: bool | None = None
    peer_releases: str | None = None
    peer_major: int | None = None  # the major version of the data that has replaced this region's in the other region
    takeover: int | None = None  # the term in which this region last became the primary
    flushed: int | None = None  # repeats `Regions.flushed`
    jobs: Mapping[str, int] | None = None  # repeats `Regions.jobs` of the region that handed over


@dataclass(frozen=True)
class DivergedWalTag:
    """Describes saved diverged WAL. It is also the content of the summary.json beside that WAL."""
    path: str
    timeline: int
    fork_lsn: str
    bytes: int
    kept_bytes: int
    commits: int | None = None


@dataclass(frozen=True)
class GuardFinding:
    database: str
    reason: str
    message: str
    accepted: bool  # the finding was only reported, and did not stop the migration


@dataclass(frozen=True, kw_only=True)
class GuardTag:
    id: str | None = None  # the ID of the guarded run
    step: str
    waits_for: str | None = None
    statements: int | None = None
    unchecked: int | None = None
    seconds: int | None = None  # the period in which the statements were recorded
    unenforced: str | None = None
    findings: tuple[GuardFinding, ...] | None = None
    login_unused: bool | None = None
    bypassed: bool | None = None  # the schema changed without the guarded login, which is the first cause in `unenforced`
    recorder: str | None = None  # identifies the member's statistics, and changes when it loses its volume


@dataclass(frozen=True)
class FaultTag:
    reason: str
    held_by: str | None = None  # why the primary does not step down


@dataclass(frozen=True)
class SteppedDownTag:
    """The last automatic step-down. It is also stored in the annotation scalableapp.dev/stepped-down."""
    member: str
    reason: str
    at: int  # seconds since 1970


@dataclass(frozen=True)
class CertificateTag:
    """The validity of the user's certificate, in seconds since 1970."""
    not_before: int
    not_after: int


@dataclass(frozen=True)
class VolumeTag:
    """The file system of a member's volume, which may be larger or smaller than its PVC."""
    size_mib: int
    free_mib: int


@dataclass(frozen=True)
class Tags:
    """A member's `tags` in Patroni's REST API. Each part of the member fills in its own fields."""
    protocol: int | None = None
    bundle: str | None = None
    unknown_time_zone: str | None = None
    waiting: str | None = None  # what Patroni waits for while no member leads
    no_data: bool | None = None
    login: str | None = None
    stalled: bool | None = None
    replay_stalled: bool | None = None
    replay_lag_seconds: int | None = None
    unreachable: tuple[str, ...] | None = None  # members that a standby cannot connect to, while the primary is one of them
    fault: FaultTag | None = None
    stepped_down: SteppedDownTag | None = None
    slow_standby: str | None = None
    lost_statements: bool | None = None  # a client missed its unnamed statement in the last hour
    session_state: tuple[str, ...] | None = None  # the kinds of session state that poolers erased in the last hour
    tls: str | None = None
    archive: ArchiveTag | None = None
    backup_server: bool | None = None
    used_mib: int | None = None
    overridden: tuple[str, ...] | None = None
    objects: ObjectsTag | None = None
    restored: RestoredTag | None = None
    import_: ImportTag | None = None
    major: int | None = None
    kept_major: int | None = None
    shards: ShardsTag | None = None
    shard_load: ShardLoadTag | None = None
    collation: CollationTag | None = None
    reindex: str | None = None
    region: RegionTag | None = None
    diverged_wal: DivergedWalTag | None = None
    disk_full: bool | None = None
    guard: GuardTag | None = None
    masking: str | None = None
    mask_problem: str | None = None  # why `masking` is Failed
    age: tuple[Finding, ...] | None = None  # IDs and keys that run out, what holds VACUUM back, and outdated extensions
    restoring: str | None = None  # how far this member's restore has got
    preparing: str | None = None  # what a switchover or a restart waits for, or why it was refused
    completes_archive: bool | None = None  # a former primary still sends WAL of its own to the archive
    unarchived_wal: bool | None = None  # a former primary has unarchived WAL; this stays set through an outage of the repository
    wal_fills_volume: bool | None = None  # unarchived WAL leaves a former primary too little room to follow
    checksum_failure: ChecksumFailureTag | None = None  # the most recent failure
    instance: str | None = None  # changes when the namespace is restored from a snapshot
    certificate: CertificateTag | None = None
    volume: VolumeTag | None = None
    held: tuple[str, ...] | None = None  # the subscriptions and pg_cron jobs that wait for a swap, in words
    rotated: bool | None = None  # the application's password was rotated before this member became the primary
    architecture: str | None = None  # this member's CPU architecture; `collation` has that of the data


# Conversion from and to JSON.

class MissingKey(ValueError):
    pass


class _Incomplete:
    """Stands for an optional block that lacks a key. It fails where it is used, so that the member's other duties go on. None would
    be wrong: a member without `regions` promotes without asking."""

    def __init__(self, error: MissingKey) -> None:
        self._message = str(error)

    def __getattr__(self, _: str) -> NoReturn:
        raise MissingKey(self._message)


@functools.cache
def fields_of(kind: Any) -> dict[str, "dataclasses.Field[Any]"]:
    """Returns a dataclass's fields by JSON key. A field whose name is a Python keyword ends with an underscore."""
    def key_of(name: str) -> str:
        return re.sub(r"_([a-z]*)", lambda word: {"mib": "MiB", "gib": "GiB"}.get(word[1], word[1].capitalize()), name)

    return {one.metadata.get("key", key_of(one.name)): one for one in dataclasses.fields(kind)}


def _value(kind: Any, value: Any) -> Any:
    origin, arguments = typing.get_origin(kind), typing.get_args(kind)
    if isinstance(kind, types.UnionType):  # an optional type: X | None
        try:
            return None if value == {} and dataclasses.is_dataclass(arguments[0]) else _value(arguments[0], value)
        except MissingKey as error:
            return _Incomplete(error)
    if origin is tuple:
        return tuple(_value(arguments[0], item) for item in value)
    if origin is Mapping:
        return {name: _value(arguments[1], item) for name, item in value.items()}
    return parse(kind, value) if dataclasses.is_dataclass(kind) else value


@functools.cache  # cached so that each case is logged only once
def _log_newer(protocol: int) -> None:
    logger.warning("the operator's settings have protocol %d, and this bundle has %d: settings that it does not know are ignored until "
                   "this pod is replaced", protocol, PROTOCOL)


def parse(kind: type[Block], values: Mapping[str, Any]) -> Block:
    """Builds a dataclass from JSON. It ignores unknown keys, which a later version may send."""
    found = {}
    for key, one in fields_of(typing.cast(Any, kind)).items():
        if values.get(key) is not None:
            found[one.name] = _value(one.type, values[key])
        elif one.default is dataclasses.MISSING:
            raise MissingKey(f"`{key}` is missing in {kind.__name__}: use the operator and the bundle of one release")
    block = kind(**found)
    if isinstance(block, Settings) and block.protocol > PROTOCOL:
        _log_newer(block.protocol)
    return block


def encode(value: Any) -> Any:
    """Converts a value for json.dumps. An optional block without any value is left out, like None."""
    if isinstance(value, (tuple, list)):
        return [encode(item) for item in value]
    if isinstance(value, Mapping):
        return {name: encode(item) for name, item in value.items()}
    if value is None or isinstance(value, (str, int, float)):
        return value
    out = {}
    for key, one in fields_of(value.__class__).items():
        item = getattr(value, one.name)
        if (encoded := encode(item)) is not None and not (encoded == {} and dataclasses.is_dataclass(item)):
            out[key] = encoded
    return out


def load(kind: type[Block], path: str) -> Block:
    with open(path, encoding="utf-8") as file:
        return parse(kind, json.load(file))


@functools.lru_cache(maxsize=4)
def _member_settings(text: str) -> MemberSettings:
    return parse(MemberSettings, json.loads(text))


def member_settings(config: Mapping[str, Any]) -> MemberSettings:
    """Returns the settings in Patroni's dynamic configuration. The parse is cached, because several threads ask every second."""
    return _member_settings(config.get("scalableapp") or "{}")
