"""What a region knows: what its manifest asks for, what it claims, and what the servers of both regions answer."""
import dataclasses
import enum
import json
from typing import Any

from .. import contract, diverged_wal

# The claim is a PostgreSQL parameter, so that the other region can read it through the one port that it reaches.
CLAIM = "scalableapp.region"
READ_CLAIM = f"SELECT current_setting('{CLAIM}', true)"
REPLACED = "scalableapp_replaced"  # in Patroni's dynamic configuration, for Claim.replaced
SLOT = "scalableapp_region"  # the slot's name, and also the other region's application_name
# Parameters that must be at least as high on a standby as on the primary, with Patroni's defaults.
LIMITS = {"max_connections": 100, "max_locks_per_transaction": 64, "max_prepared_transactions": 0, "max_worker_processes": 8}


class Mode(enum.Enum):
    WRITES = enum.auto()
    FOLLOWS = enum.auto()
    DETACHED = enum.auto()  # a standby without a source: it is read-only, and nothing can rewind it


Wish = contract.Regions  # what the manifest asks for


@dataclasses.dataclass(frozen=True)
class Claim:
    """Which region is the primary, in a term that only rises."""
    name: str
    primary: str
    term: int
    alone: bool = False  # the other region has not acknowledged this term, so a promotion cannot ask it
    forced: int = 0  # the last term that began without a handover
    end: int | None = None  # where this region's WAL ended after it stopped writing for this term
    purge: str = ""
    unfit: str = ""  # why this standby must not take over
    limits: dict[str, int] = dataclasses.field(default_factory=dict)
    releases: str = ""
    replaced: list[str] = dataclasses.field(default_factory=list)  # this region's system identifiers before major upgrades
    stale: str = ""  # why this region's data must serve no reads
    takeover: int = 0  # the term in which this region last became the primary after the other one
    jobs: dict[str, int] = dataclasses.field(default_factory=dict)  # Wish.jobs of the region that stopped writing for this term
    # For the clusters of a sharded database.
    cluster: int | None = None  # None in claims that were stored before 0.4, which are of cluster 0
    clusters: list[int] = dataclasses.field(default_factory=list)  # the numbers of this region's other clusters
    prepared: int = 0  # the term for which this cluster is ready to stop writing
    complete: int = 0  # the term for which this cluster has all WAL of its twin


@dataclasses.dataclass(frozen=True)
class Sibling:
    """What another cluster of this region has stored."""
    claim: Claim | None
    mode: Mode
    has_data: bool = True


@dataclasses.dataclass(frozen=True)
class Server:
    system: str
    history: diverged_wal.History
    position: int  # the end of the WAL on the server's disk
    standby: bool
    major: int
    claim: Claim | None


def from_fields(kind: Any, values: dict[str, Any]) -> Any:
    """Builds a dataclass from JSON, ignoring the fields that only another release has."""
    return kind(**{field.name: values[field.name] for field in dataclasses.fields(kind) if field.name in values})


def parse_claim(text: str | None) -> Claim | None:
    try:
        claim: Claim = from_fields(Claim, json.loads(text or ""))
    except (ValueError, TypeError):
        return None
    return claim


def forced_term(text: str | None) -> int | None:
    """Returns the last forced term from the answer to READ_CLAIM, or None unless this is the primary region."""
    claim = parse_claim(text)
    return claim.forced if claim and claim.primary == claim.name else None


def parameters_in(config: dict[str, Any]) -> dict[str, Any]:
    return dict(config.get("postgresql", {}).get("parameters", {}))


def claim_in(config: dict[str, Any]) -> Claim | None:
    return parse_claim(parameters_in(config).get(CLAIM))


def wish_in(config: dict[str, Any]) -> Wish | None:
    """Returns the region settings from Patroni's dynamic configuration."""
    return contract.member_settings(config).regions


def mode_in(config: dict[str, Any]) -> Mode:
    standby = config.get("standby_cluster")
    return Mode.WRITES if not standby else Mode.FOLLOWS if standby.get("host") else Mode.DETACHED


def limits_in(config: dict[str, Any]) -> dict[str, int]:
    parameters = parameters_in(config)
    return {name: int(value) if (value := str(parameters.get(name, ""))).isdigit() else usual for name, usual in LIMITS.items()}


def configured(config: dict[str, Any], wish: Wish, claim: Claim, mode: Mode) -> dict[str, Any]:
    """Returns Patroni's configuration with the claim and the mode applied. The operator never writes these keys."""
    out = {name: value for name, value in config.items() if name not in ("standby_cluster", "slots")}
    out["postgresql"] = {**config["postgresql"], "parameters": {**parameters_in(config), CLAIM: json.dumps(dataclasses.asdict(claim))}}
    if mode is Mode.FOLLOWS:
        out["standby_cluster"] = {"host": wish.host, "port": wish.port, "primary_slot_name": SLOT, "create_replica_methods": ["basebackup"]}
    elif mode is Mode.DETACHED:
        out["standby_cluster"] = {"restore_command": "false"}
    if wish.peer and (mode is not Mode.FOLLOWS or claim.primary == wish.name):
        out["slots"] = {SLOT: {"type": "physical"}}
    return out


def bytes_past_fork(history: diverged_wal.History, position: int, other: diverged_wal.History) -> int:
    """Returns how many bytes of a server's WAL the other server does not have and never will."""
    return max(0, position - diverged_wal.find_fork(history, other)[1])


def reuses_timeline(history: diverged_wal.History, other: diverged_wal.History) -> bool:
    """Whether both regions chose the same number for different timelines, which Patroni and pg_rewind then take for one."""
    common = diverged_wal.find_fork(history, other)[0]
    return bool({number for number, _ in history if number > common} & {number for number, _ in other})
