"""Draws what happens to a database and its backups from a seed. archive_judge_test.py acts it out."""
import random
from dataclasses import dataclass

Event = tuple[str, ...]  # a method of the judge's lab, and its arguments


@dataclass(frozen=True)
class History:
    seed: int
    standbys: int
    when_stalled: str
    events: tuple[Event, ...]

    def __str__(self) -> str:
        return (f"seed {self.seed}: {self.standbys + 1} members, {self.when_stalled}: "
                + ", ".join(" ".join(event) for event in self.events))


def outage(draw: random.Random) -> list[Event]:
    """The repository fails, and more goes wrong before the archive has caught up."""
    meanwhile = draw.choices(["write", "idle", "fill", "crash", "switchover"], [2, 1, 3, 3, 2], k=draw.randint(1, 3))
    while_behind: list[Event] = [("repository", "slow"), ("examine",)] if draw.random() < 0.6 else []
    return [("repository", draw.choice(["down", "down", "slow", "full"])), ("write",), *((one,) for one in meanwhile), *while_behind,
            ("repository", "well")]


def drawn(seed: int, episodes: int) -> History:
    draw = random.Random(seed)
    events: list[Event] = [("write",)]
    for kind in draw.choices(["outage", "backup", "expiry", "damage", "crash", "switchover", "idle"], [6, 2, 2, 2, 1, 1, 1], k=episodes):
        if kind == "outage":
            events += outage(draw)
        else:
            events.append(("back_up", draw.choice(["now", "full"])) if kind == "backup" else (kind,))
        events += draw.choice([[], [("write",)], [("write",), ("examine",)], [("examine",)]])
    standbys, when_stalled = draw.choice([1, 1, 2]), draw.choice(["KeepWAL", "KeepWAL", "KeepServing"])
    for place in sorted(draw.sample(range(len(events)), episodes // 3), reverse=True):
        events.insert(place + 1, ("long_transaction",))
    return History(seed, standbys, when_stalled, tuple(events))
