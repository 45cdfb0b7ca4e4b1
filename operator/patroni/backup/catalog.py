"""Lists a repository's backups. pgBackRest's `info` and `verify` report "ok" for an archive that lacks a WAL segment, and PostgreSQL ends a
recovery there without an error, so this follows each backup through the timelines to the end of the archive."""
import dataclasses
import datetime
import enum
import functools
import json
import logging
import re
import time
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from ..diverged_wal import position_of
from . import pgbackrest, wal_times

SEGMENT_BYTES = 16 << 20
SEGMENTS_PER_LOG = 256
NO_STANZA = 1  # status codes of `info`
NO_BACKUP = 2
NO_STANZA_DATA = 3
# The names of the annotations on a backup.
LINEAGE = "lineage"
MEMBER = "member"  # the member that the backup was copied from
CHECKED = "checked"  # MEMBER@SECONDS,…: when earlier full backups, which may have expired, found those members sound
IDLE = "idle"  # SEGMENT@SECONDS: the primary had committed nothing after that segment until then
SEGMENTS_TO_LAST_COMMIT = 8  # the number of segments to search even if a checkpoint has already dated the WAL
UPLOAD_SECONDS = 2
SEGMENT = re.compile(r"[0-9A-F]{24}")
SEGMENT_FILE = re.compile(r"([0-9A-F]{24})-[0-9a-f]{40}(\.zst)?")

Segment = tuple[int, int]  # timeline and number

logger = logging.getLogger(__name__)


def text_of(moment: float) -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(moment))


def exact_text_of(moment: float) -> str:
    return datetime.datetime.fromtimestamp(moment, datetime.UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


def segment_of(name: str) -> Segment:
    return int(name[:8], 16), int(name[8:16], 16) * SEGMENTS_PER_LOG + int(name[16:24], 16)


def name_of(segment: Segment) -> str:
    return "%08X%08X%08X" % (segment[0], *divmod(segment[1], SEGMENTS_PER_LOG))


class State(enum.Enum):
    SOUND = "Sound"
    DAMAGED = "Damaged"  # pgBackRest has copied a page with a wrong checksum
    INCOMPLETE = "Incomplete"  # the archive lacks WAL that the backup needs to start


@dataclasses.dataclass
class Backup:
    label: str
    type: str
    version: str
    started: int
    earliest: int  # the earliest moment that this backup can restore
    database_bytes: int
    stored_bytes: int
    first: Segment
    stop_position: int
    is_current: bool = True  # false: the database has been recreated or upgraded since
    database: int = 1  # pgBackRest's ID, which rises whenever the database is recreated or upgraded
    lineage: int = 1  # like `database`, but unchanged by major upgrades
    member: str = ""  # empty in the backups of earlier releases
    has_damaged_pages: bool = False
    checked_before: dict[str, int] = dataclasses.field(default_factory=dict)  # see CHECKED
    # The remaining fields are derived from the WAL archive.
    latest: float = 0  # the WAL has every commit acknowledged until this time; 0 if the backup is incomplete
    last_commit_at: float = 0  # 0 if there is no commit near the end of the backup's WAL
    unchanged_since: float = 0  # a time before `earliest` after which the backup itself has no commit; 0 if unknown
    uploaded_at: int = 0  # the upload time of the last segment, which may be hours later than its contents
    last: Segment = (0, 0)
    missing: str = ""  # the first missing file, if this backup's WAL ends before the archive does
    hole: Segment | None = None  # the missing file, if it is a segment of the newest timeline that may still be uploading

    @property
    def state(self) -> State:
        return State.INCOMPLETE if not self.latest else State.DAMAGED if self.has_damaged_pages else State.SOUND


@dataclasses.dataclass(frozen=True)
class Stored:
    """A segment in the repository. All fields are 0 if it has expired meanwhile or cannot be read."""
    uploaded_at: int = 0
    times: wal_times.Times = wal_times.Times()


def in_effect(ends: dict[int, int]) -> dict[int, int]:
    """Returns where each ancestor timeline really ended. After a restore to a moment before a failover, the history still lists that
    failover although the new timeline forked earlier, so no ancestor may reach past a later entry."""
    return {ancestor: min(end for later, end in ends.items() if later >= ancestor) for ancestor in ends}


@dataclasses.dataclass
class Run:
    """Consecutive segments of one timeline."""
    timeline: int
    first: int
    last: int


class Archive:
    """The WAL of one cluster, as runs, because it may have millions of segments."""

    def __init__(self, segments: Iterable[Segment], histories: dict[int, dict[int, int]],
                 stored: Callable[[Segment], Stored] = lambda _: Stored(), idle_until: dict[Segment, int] | None = None) -> None:
        """`segments` must be in ascending order. `histories` says where each timeline's ancestors ended. For `idle_until`, see IDLE."""
        self._stored = functools.cache(stored)
        self._idle_until = idle_until or {}
        self._reached: set[Segment] = set()
        self.histories = {timeline: in_effect(ends) for timeline, ends in histories.items()}
        # Runs are split at forks, so that a recovery reads each of them entirely or not at all.
        forks = {end // SEGMENT_BYTES for ends in self.histories.values() for end in ends.values()}
        self.runs: list[Run] = []
        for timeline, number in segments:
            if self.runs and (run := self.runs[-1]).timeline == timeline and number == run.last + 1 and number not in forks:
                run.last = number
            else:
                self.runs.append(Run(timeline, number, number))
        self.runs.sort(key=lambda one: (one.first, one.last))
        self.ends = {run.timeline: run.last for run in self.runs}

    def segment_on(self, timeline: int, number: int) -> Segment:
        """Returns the segment that a recovery to `timeline` reads. The segment in which a timeline begins comes from that timeline."""
        ancestors = sorted(self.histories.get(timeline, {}).items())
        return next((ancestor for ancestor, end in ancestors if number < end // SEGMENT_BYTES), timeline), number

    def _times_until(self, backup: Backup, timeline: int, last: int) -> wal_times.Times:
        """Returns the times of the WAL that ends with segment `last`. The last commit may be thousands of segments back. But a checkpoint's
        time is later than every commit before the previous checkpoint, so the search can stop there."""
        latest, dated = 0.0, 0
        for number in range(last, max(backup.first[1] - SEGMENTS_TO_LAST_COMMIT, 0), -1):
            stored = self._stored(self.segment_on(timeline, number))
            latest, dated = max(latest, stored.times.latest), dated + bool(stored.times.latest)
            if stored.times.last_commit:
                return wal_times.Times(stored.times.last_commit, latest)
            if not stored.uploaded_at or (dated > 1 and last - number >= SEGMENTS_TO_LAST_COMMIT):
                break
        return wal_times.Times(latest=latest)

    def _date(self, backup: Backup, timeline: int) -> None:
        """Sets the backup's times from the contents of its last segments. Upload times prove nothing, because the archive may be behind.
        pgBackRest copies nothing before the next whole second, so the backup's own WAL has every commit until then."""
        times = self._times_until(backup, timeline, backup.last[1])
        idle = [until for segment, until in self._idle_until.items()
                if segment[1] <= backup.last[1] and self.segment_on(timeline, segment[1]) == segment]
        backup.latest, backup.last_commit_at = max(times.latest, backup.started + 1, *idle), times.last_commit
        backup.uploaded_at = self._stored(backup.last).uploaded_at
        if backup.last not in self._reached:  # if an earlier backup reaches the same segment, that backup restores those moments
            self._reached.add(backup.last)
            if own := self._times_until(backup, timeline, (backup.stop_position - 1) // SEGMENT_BYTES).latest:
                backup.unchanged_since = max(own, backup.started + 1)

    def follow(self, backup: Backup) -> None:
        own = backup.first[0]
        timeline = max((other for other in self.ends if self.histories.get(other, {}).get(own, 0) >= backup.stop_position), default=own)
        hole = backup.first[1]
        for run in self.runs:
            if run.first <= hole <= run.last and self.segment_on(timeline, hole)[0] == run.timeline:
                hole = run.last + 1
        if hole == backup.first[1]:
            backup.missing = name_of(self.segment_on(timeline, hole))
            return
        backup.last = self.segment_on(timeline, hole - 1)
        if hole <= self.ends[timeline]:
            backup.missing = name_of(segment := self.segment_on(timeline, hole))
            backup.hole = segment if segment[0] == max(self.ends) else None
        elif timeline != max(self.ends):
            backup.missing = "the WAL that leads to timeline %d" % max(self.ends)
        if hole * SEGMENT_BYTES >= backup.stop_position:
            self._date(backup, timeline)


def segments_in(configuration: pgbackrest.Configuration, folder: str) -> Iterator[Segment]:
    """Yields the archived segments. The listing is text, because pgBackRest keeps all JSON entries in memory. pgBackRest ends a listing
    without an error when its reader pauses for io-timeout, so only the stream's own deadline applies."""
    for path in configuration.stream("repo-ls", "--recurse", "--sort=asc", "--io-timeout=3600", folder, separator="\n"):
        if found := SEGMENT_FILE.fullmatch(path.partition("/")[2]):
            yield segment_of(found[1])


@functools.lru_cache(maxsize=8192)
def times_of(configuration: pgbackrest.Configuration, path: str) -> wal_times.Times:
    """Returns a segment's times. The path contains the checksum of the contents. A damaged file has no times; a recovery reports it."""
    position = segment_of(path.rpartition("/")[2])[1] * SEGMENT_BYTES
    return wal_times.times_in(configuration.read_file(path), position)


def reader_of_segments(configuration: pgbackrest.Configuration, folder: str) -> Callable[[Segment], Stored]:
    @functools.lru_cache(maxsize=2)
    def files_in(log: str) -> dict[str, tuple[str, int]]:
        listing = json.loads(configuration.run("repo-ls", "--output=json", f"{folder}/{log}"))
        return {file[:24]: (f"{folder}/{log}/{file}", int(entry["time"]))
                for file, entry in listing.items() if SEGMENT_FILE.fullmatch(file)}

    def stored(segment: Segment) -> Stored:
        name = name_of(segment)
        if name not in (files := files_in(name[:16])):
            return Stored()
        try:
            return Stored(files[name][1], times_of(configuration, files[name][0]))
        except pgbackrest.Problem as problem:  # an unreadable segment must not block the backups that do not need it
            logger.warning("cannot read the times in WAL segment %s: %s", name, problem)
            return Stored()

    return stored


def idle_times_in(items: list[Any]) -> dict[Segment, int]:
    notes = (re.fullmatch(r"([0-9A-F]{24})@(\d+)", item.get("annotation", {}).get(IDLE, "")) for item in items)
    return dict(sorted((segment_of(note[1]), int(note[2])) for note in notes if note))


def checks_in(item: Any) -> dict[str, int]:
    return {member: int(at) for member, at in re.findall(r"([^,@]+)@(\d+)", item.get("annotation", {}).get(CHECKED, ""))}


def ends_in(history: str) -> dict[int, int]:
    """Parses a history file into the position at which each ancestor timeline ended."""
    return {int(ancestor): position_of(lsn) for ancestor, lsn in re.findall(r"^(\d+)\s+(\w+/\w+)", history, re.MULTILINE)}


def read_archive(configuration: pgbackrest.Configuration, name: str, idle_until: dict[Segment, int]) -> Archive:
    folder = f"archive/{pgbackrest.STANZA}/{name}"
    histories = {int(path[:8], 16): path for path in configuration.run("repo-ls", r"--filter=^[0-9A-F]{8}\.history$", folder).split()}
    # Each history file includes the earlier ones, so many failovers cost only one request.
    read: dict[int, dict[int, int]] = {}
    for timeline in sorted(histories, reverse=True):
        if timeline not in read:
            ends = ends_in(configuration.run("repo-get", f"{folder}/{histories[timeline]}"))
            read.update({one: {older: end for older, end in ends.items() if older < one} for one in (*ends, timeline)})
    return Archive(segments_in(configuration, folder), read, reader_of_segments(configuration, folder), idle_until)


def lineage_of(item: dict[str, Any], version: str, before: list[Backup]) -> int:
    """Returns a backup's lineage. Earlier releases recorded none, and let the backups from before a major upgrade expire."""
    if noted := str(item.get("annotation", {}).get(LINEAGE, "")):
        return int(noted)
    continues = before and (before[-1].database == item["database"]["id"] or before[-1].version != version)
    return before[-1].lineage if continues else int(item["database"]["id"])


def read_stanza(configuration: pgbackrest.Configuration, *options: str) -> Any:
    stanza = json.loads(configuration.run("info", "--output=json", *options), strict=False)[0]  # a message may quote binary data
    status = stanza["repo"][0]["status"]
    if status["code"] not in (0, NO_STANZA, NO_BACKUP, NO_STANZA_DATA):
        raise configuration.problem(status["message"])
    return stanza


def read_once(configuration: pgbackrest.Configuration) -> list[Backup]:
    stanza = read_stanza(configuration)
    versions = {database["id"]: database["version"] for database in stanza["db"]}
    archives: dict[str, Archive] = {}
    backups: list[Backup] = []
    for item in stanza["backup"]:
        version = versions[item["database"]["id"]]
        name = f"{version}-{item['database']['id']}"
        if name not in archives:
            archives[name] = read_archive(configuration, name,
                                          idle_times_in([one for one in stanza["backup"] if one["database"] == item["database"]]))
        backups.append(Backup(label=item["label"], type="Full" if item["type"] == "full" else "Incremental", version=version,
                              started=item["timestamp"]["start"], earliest=item["timestamp"]["stop"] + 1,
                              database_bytes=item["info"]["size"], stored_bytes=item["info"]["repository"]["delta"],
                              first=segment_of(item["archive"]["start"]), stop_position=position_of(item["lsn"]["stop"]),
                              is_current=item["database"]["id"] == max(versions), database=item["database"]["id"],
                              lineage=lineage_of(item, version, backups), member=item.get("annotation", {}).get(MEMBER, ""),
                              has_damaged_pages=bool(item.get("error")), checked_before=checks_in(item)))
        archives[name].follow(backups[-1])
    return backups


def is_being_sent(hole: Segment | None, archived: Segment | None) -> bool:
    """Whether the missing segment may still be uploading. The archive has, or once had, every segment up to `archived`."""
    return bool(hole and archived and hole[0] == archived[0] and hole > archived)


def read(configuration: pgbackrest.Configuration, archived: Segment | None = None) -> list[Backup]:
    """Returns the backups, oldest first. `archived` is the primary's last archived segment from before the listing.

    A listing is no snapshot, and parallel uploads leave holes that close again. A hole is therefore only the end of the archive if the
    primary has not finished that segment, or if a second listing has a later hole."""
    backups = read_once(configuration)
    if not backups or not backups[-1].missing:
        return backups
    if not is_being_sent(first_hole := backups[-1].hole, archived):
        time.sleep(UPLOAD_SECONDS if first_hole and not archived else 0)
        backups = read_once(configuration)
        if not backups or not is_being_sent(backups[-1].hole, first_hole):
            return backups
    return [dataclasses.replace(one, missing="") if one.latest and one.hole == backups[-1].hole else one for one in backups]


@functools.lru_cache(maxsize=4)
def damaged_files(configuration: pgbackrest.Configuration, label: str) -> list[str]:
    return [str(name) for item in read_stanza(configuration, "--set=" + label)["backup"] for name in item.get("error-list", ())]
