"""Draws what the tenants' clients do, and in which order.

Wherever its type allows, session state has its tenant's number in its value, as tenant3 or 77003. An answer then shows whose state it
came from."""
import dataclasses
import enum
import random
import re
from collections.abc import Iterator

from tenant_features import ROLES, TENANTS, Application

CLIENTS = 4  # at a time
STEPS = 1200
MARK = re.compile(r"(?:tenant|7700)(\d)")


class Kind(enum.StrEnum):
    QUERY = "query"
    CONTENDED = "contended"  # the answer depends on the other clients' sessions
    NOTIFY = "notify"
    NOTIFICATIONS = "notifications"  # answers with those that have arrived
    LEAVE = "leave"  # disconnects


@dataclasses.dataclass(frozen=True)
class Step:
    tenant: int
    text: str
    kind: Kind = Kind.QUERY


@dataclasses.dataclass(frozen=True)
class State:
    """A kind of session state."""
    begin: str
    look: str
    end: str


def setting(name: str, value: str) -> State:
    # A session that has ever set a custom setting keeps an empty one, also after DISCARD ALL.
    return State(f"SET {name} = '{value}'", f"SELECT nullif(current_setting('{name}', true), '')", "RESET " + name)


def states_of(application: Application) -> list[State]:
    role = State("SET ROLE tenant{n}", "SELECT substring(current_user FROM 'tenant.')", "RESET ROLE")
    return [
        State("SET search_path = tenant{n}, public", "SELECT substring(current_setting('search_path') FROM 'tenant.')",
              "RESET search_path"),
        setting("timezone", "<tenant{n}>-{n}"), setting("application_name", "tenant{n}"), setting("app.tenant", "tenant{n}"),
        setting("work_mem", "7700{n}kB"), setting("default_transaction_isolation", "serializable"),
        setting("default_transaction_read_only", "on"), setting("IntervalStyle", "sql_standard"),
        State("SELECT set_config('app.user', 'tenant{n}', false)", "SELECT nullif(current_setting('app.user', true), '')", "RESET ALL"),
        *[role] * (ROLES in application.features),
        State("CREATE TEMP TABLE cart AS SELECT 'tenant{n}' AS owner", "TABLE cart", "DROP TABLE cart"),
        State("CREATE FUNCTION pg_temp.mine() RETURNS int LANGUAGE sql AS 'SELECT 7700{n}'",
              "SELECT prosrc FROM pg_proc WHERE proname = 'mine' AND pronamespace = pg_my_temp_schema()", "DISCARD TEMP"),
        State("DECLARE report CURSOR WITH HOLD FOR SELECT 'tenant{n}', generate_series(1, 99)", "FETCH report", "CLOSE report"),
        State("PREPARE mine AS SELECT 'tenant{n}'", "EXECUTE mine", "DEALLOCATE mine"),
        State("SELECT setval('public.tickets', 7700{n})", "SELECT currval('public.tickets')", "DISCARD SEQUENCES"),
        State("SELECT pg_try_advisory_lock_shared(7700{n})",
              "SELECT objid FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid() AND objid > 77000 ORDER BY 1",
              "SELECT pg_advisory_unlock_all()"),
        State("LISTEN tenant{n}", "SELECT pg_listening_channels()", "UNLISTEN *")]


class Client:
    """Each method returns steps that no other client interrupts."""

    def __init__(self, tenant: int, application: Application, states: list[State], dice: random.Random) -> None:
        self.tenant, self._states, self._dice = tenant, states, dice
        self._reads = [text for one in application.features for text in one.reads]
        self._writes = [text for one in application.features for text in one.writes]
        self._local = ["SET LOCAL app.tenant = 'tenant{n}'", "SET LOCAL search_path = tenant{n}, public",
                       *["SET LOCAL ROLE tenant{n}"] * (ROLES in application.features)]

    def _steps(self, *texts: str, kind: Kind = Kind.QUERY) -> list[Step]:
        return [Step(self.tenant, text.format(n=self.tenant), kind) for text in texts]

    def _begin(self) -> list[Step]:
        return self._steps("BEGIN", *(text for text in self._local if self._dice.random() < 0.6))

    def _transaction(self) -> Iterator[list[Step]]:
        """Some set session state, and some fail or stay open when the client leaves."""
        dice = self._dice
        yield self._begin()
        for _ in range(dice.randint(1, 3)):
            yield self._steps(dice.choice(self._reads) if dice.random() < 0.8 else dice.choice(self._states).begin)
        if dice.random() < 0.1:
            yield self._steps("SELECT 1 / 0")
        if dice.random() < 0.05:
            yield self._steps("", kind=Kind.LEAVE)
        else:
            yield self._steps(dice.choice(("COMMIT", "COMMIT", "ROLLBACK")))

    def turns(self) -> Iterator[list[Step]]:
        dice = self._dice
        while True:
            state = dice.choice(self._states)
            yield from dice.choices((
                [self._steps(state.begin)], [self._steps(state.look)], [self._steps(dice.choice(self._reads))],
                self._transaction(), [self._begin() + self._steps(dice.choice(self._writes), "ROLLBACK")],
                [self._steps(dice.choice((state.end, state.end, "DISCARD ALL")))],
                [self._steps(f"SELECT pg_{dice.choice(('try_advisory_lock', 'advisory_unlock'))}(1)", kind=Kind.CONTENDED)],
                [self._steps(f"NOTIFY tenant{dice.choice(TENANTS)}", kind=Kind.NOTIFY)],
                [self._steps("SELECT", kind=Kind.NOTIFICATIONS)],
                [self._steps("", kind=Kind.LEAVE)]), weights=(25, 30, 12, 10, 5, 4, 4, 4, 4, 1))[0]


def script_of(application: Application) -> list[Step]:
    """When a client leaves, one of a tenant that is not connected takes its place."""
    dice, states = random.Random(application.seed), states_of(application)
    connected: dict[int, Iterator[list[Step]]] = {}
    steps: list[Step] = []
    while len(steps) < STEPS:
        while len(connected) < CLIENTS:
            tenant = dice.choice([one for one in TENANTS if one not in connected])
            connected[tenant] = Client(tenant, application, states, dice).turns()
        steps += next(connected[dice.choice(list(connected))])
        if steps[-1].kind == Kind.LEAVE:
            del connected[steps[-1].tenant]
    return steps + [Step(tenant, "", Kind.LEAVE) for tenant in connected]


def tenants_in(answer: str) -> set[int]:
    return set(map(int, MARK.findall(answer)))
