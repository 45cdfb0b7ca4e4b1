"""The customers of examples/saas. They work without a pause, and compare every answer with their own model of what they must see."""
import contextlib
import http.client
import itertools
import json
import random
import re
import threading
import time
import urllib.parse
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from http.cookies import SimpleCookie
from typing import Any

HOST = "saas.example.com"
PASSWORD = "known-to-the-test"
TENANTS = 4  # their IDs are consecutive, so each of four shards has one

Key = tuple[str, ...]  # the kind of a fact, its project, and further names


class Unavailable(Exception):
    """The request got no answer, a server error, or the login page."""


def eventually(what: str, check: Callable[[], Any], seconds: float = 60) -> None:
    """Repeats a check until it raises no AssertionError."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            check()
            return
        except AssertionError as error:
            if time.monotonic() > deadline:
                raise AssertionError(f"waited in vain until {what}: {error}") from None
        time.sleep(1)


def expect(found: Any, wanted: Any) -> None:
    assert found == wanted, f"found {found}, expected {wanted}"


@dataclass
class Browser:
    user: str
    address: str
    cookies: dict[str, str] = field(default_factory=dict)

    def ask(self, path: str, form: dict[str, Any] | None = None, status: int = 200) -> str:
        headers = {"Host": HOST, "Content-Type": "application/x-www-form-urlencoded", "X-CSRFToken": self.cookies.get("csrftoken", "")}
        if self.cookies:
            headers["Cookie"] = "; ".join(f"{name}={value}" for name, value in self.cookies.items())
        try:
            with contextlib.closing(http.client.HTTPConnection(self.address, timeout=60)) as connection:
                connection.request("GET" if form is None else "POST", path, form and urllib.parse.urlencode(form), headers)
                response = connection.getresponse()
                body = response.read().decode()
        except (OSError, http.client.HTTPException) as error:
            raise Unavailable(f"{path}: {error!r}") from None
        for header in response.headers.get_all("Set-Cookie", []):
            self.cookies |= {name: cookie.value for name, cookie in SimpleCookie(header).items()}
        if "/login/" in response.getheader("Location", ""):
            del self.cookies["sessionid"]
            raise Unavailable(f"{path}: logged out")
        if response.status >= 500:
            raise Unavailable(f"{path}: {response.status} {body[:200]!r}")
        assert response.status == status, f"{path}: {response.status} {body[:500]!r}"
        return body

    def json(self, path: str, form: dict[str, Any] | None = None, status: int = 200) -> Any:
        return json.loads(self.ask(path, form, status))

    def submit(self, path: str, **form: Any) -> None:
        self.ask(path)
        self.ask(path, form, 302)

    def sign_up(self) -> None:
        self.submit("/accounts/new", username=self.user, password1=PASSWORD, password2=PASSWORD)

    def log_in(self) -> None:
        if not self.cookies.get("sessionid"):
            self.submit("/accounts/login/", username=self.user, password=PASSWORD)


class Facts:
    """Each fact has the values that it may show, oldest first. None means absent. Once a value was seen, no older one may return."""

    def __init__(self) -> None:
        self.values: dict[Key, list[Any]] = {}
        self.due: dict[Key, Any] = {}  # what a queued task still has to bring about

    def allow(self, changes: dict[Key, Any]) -> None:
        for key, value in changes.items():
            self.values.setdefault(key, [None]).append(value)
            self.due.pop(key, None)

    def require(self, changes: dict[Key, Any]) -> None:
        self.values |= {key: [value] for key, value in changes.items()}

    def compare(self, seen: dict[Key, Any]) -> None:
        for key in self.values.keys() | seen.keys():
            allowed, value = self.values.get(key, [None]), seen.get(key)
            assert value in allowed, f"{key} is {value}, and may be {allowed}"
            self.values[key] = allowed[allowed.index(value):]
        self.due = {key: value for key, value in self.due.items() if seen.get(key) != value}


class Tenant:
    pause = 1.0

    def __init__(self, browser: Browser) -> None:
        self.browser, self.members = browser, [browser.user]
        self.random = random.Random(browser.user)
        self.rounds = self.names = 0
        self.invoices: list[int | None] = []  # their amounts; None: not known
        self.found_organization()

    def found_organization(self) -> None:
        self.id = self.browser.json("/orgs/new", {"name": self.browser.user, "plan": "team"}, 201)["id"]
        self.path, self.facts = f"/orgs/{self.id}/", Facts()
        self.facts.require({("project", "General"): True})
        self.deleted: set[str] = set()

    def name(self) -> str:
        self.names += 1
        return f"{self.browser.user}-{self.names}"

    def look(self, ids: dict[tuple[str, int], Any]) -> None:
        """`ids` has the row of each ID that any tenant has seen."""
        self.page = page = self.browser.json(self.path)
        rows = [(("project", one["name"]), one["id"], True) for one in page["projects"]]
        rows += [(("ticket", one["project__name"], one["title"]), one["id"], one["assignee__username"]) for one in page["tickets"]]
        rows += [(("comment", one["ticket__project__name"], one["text"]), one["id"], (one["ticket__title"], one["author__username"]))
                 for one in page.get("comments", [])]
        seen = {key: value for key, _, value in rows}
        assert len(seen) == len(rows), f"a row is doubled: {page}"
        for key, number, _ in rows:
            expect(ids.setdefault((key[0], number), (self.id, key)), (self.id, key))
        for one in page["tickets"]:
            seen |= {(kind, one["project__name"], one["title"]): one[kind] or None for kind in ("done", "words")}
        self.facts.compare(seen)

    def write(self, path: str, form: dict[str, Any], status: int, now: dict[Key, Any], later: dict[Key, Any]) -> None:
        """A request that fails may still have made its changes."""
        self.facts.allow(now | later)
        self.browser.ask(self.path + path, form, status)
        self.facts.require(now)
        self.facts.due |= later

    def add_ticket(self, project: dict[str, Any] | None, assignee: str) -> None:
        """Without a project, it creates one."""
        name, words = project["name"] if project else self.name(), self.random.randint(1, 4)
        title = self.name() + " word" * (words - 1)
        self.write(f"projects/{project['id']}/tickets" if project else "projects", {"name": name, "title": title, "assignee": assignee},
                   201, {("project", name): True, ("ticket", name, title): assignee}, {("words", name, title): words})

    def act(self, has_comments: bool) -> None:
        projects = [one for one in self.page["projects"] if one["name"] not in {"General", *self.deleted}]
        tickets = [one for one in self.page["tickets"] if one["project__name"] not in self.deleted]
        choice = self.random.random()
        if len(projects) > 2:
            name = projects[0]["name"]
            self.deleted.add(name)
            self.write(f"projects/{projects[0]['id']}/delete", {}, 202, {}, {key: None for key in self.facts.values if key[1] == name})
        elif choice < 0.2 or not (projects and tickets):
            self.add_ticket(None, self.random.choice(self.members))
        elif choice < 0.3:  # the project has to be rolled back
            self.write("projects", {"name": self.name(), "title": "none", "assignee": "admin"}, 404, {}, {})
        elif choice < 0.6:
            self.add_ticket(self.random.choice(projects), self.random.choice(self.members))
        elif (ticket := self.random.choice(tickets)) and choice < 0.8 and has_comments:
            text = self.name()
            self.write(f"tickets/{ticket['id']}/comments", {"text": text}, 201,
                       {("comment", ticket["project__name"], text): (ticket["title"], self.browser.user)}, {})
        else:
            self.write(f"tickets/{ticket['id']}/close", {}, 200, {("done", ticket["project__name"], ticket["title"]): True}, {})


class Founder(Tenant):
    """Keeps founding organizations, so that a shared table changes at every stage."""
    pause = 3.0

    def act(self, has_comments: bool) -> None:
        self.found_organization()


class Customers:
    """An instance can be pickled while it is not working."""

    def __init__(self, address: str) -> None:
        """The site needs the superuser `admin`."""
        self.addresses = [address]
        self.admin = Browser("admin", address)
        self.admin.log_in()
        self.price = 10
        self.admin.submit("/admin/saas/plan/add/", name="team", price=self.price)
        browsers = [Browser(f"owner{number}", address) for number in range(TENANTS + 1)]
        for browser in browsers:
            browser.sign_up()
        self.tenants = [Tenant(browser) for browser in browsers[:-1]]
        self.everyone = [*self.tenants, Founder(browsers[-1])]
        self.ids: dict[tuple[str, int], Any] = {}
        self.is_routed = self.has_comments = False

    def enter_at(self, *addresses: str) -> None:
        """Spreads the customers over these addresses."""
        self.addresses = list(addresses)
        for browser, address in zip([*(one.browser for one in self.everyone), self.admin], itertools.cycle(addresses)):
            browser.address = address

    def work(self, tenant: Tenant, lock: threading.Lock, stop: threading.Event) -> None:
        while not stop.wait(tenant.pause):
            with lock:
                began, due = time.monotonic(), set(tenant.facts.due)
                try:
                    tenant.browser.log_in()
                    tenant.look(self.ids)
                    tenant.act(self.has_comments)
                    tenant.look(self.ids)
                    tenant.rounds += 1
                except Exception as error:
                    if isinstance(error, Unavailable) and began < self.excused_until:
                        self.excused.append(time.monotonic())
                    else:
                        self.failures.append(f"{time.strftime('%T')} {tenant.browser.user}: {error!r}")
                        print("FAILURE", self.failures[-1], flush=True)
                if self.strands_tasks:
                    tenant.facts.due = {key: value for key, value in tenant.facts.due.items() if key in due}

    @contextlib.contextmanager
    def working(self) -> Iterator[None]:
        self.failures: list[str] = []
        self.excused: list[float] = []
        self.excused_until, self.strands_tasks = 0.0, False
        self.locks, stop = [threading.Lock() for _ in self.everyone], threading.Event()
        threads = [threading.Thread(target=self.work, args=(*pair, stop)) for pair in zip(self.everyone, self.locks)]
        for thread in threads:
            thread.start()
        try:
            yield
        finally:
            stop.set()
            for thread in threads:
                thread.join()
            self.locks = []
        assert not self.failures, self.failures[:10]

    @contextlib.contextmanager
    def paused(self) -> Iterator[None]:
        with contextlib.ExitStack() as stack:
            for lock in self.locks:
                stack.enter_context(lock)
            yield

    def await_rounds(self, count: int) -> None:
        enough = {one: one.rounds + count for one in self.everyone}
        eventually("every customer has worked", lambda: expect([one.browser.user for one in enough if one.rounds < enough[one]], []), 120)

    @contextlib.contextmanager
    def interrupted(self, what: str, is_handover: bool = False) -> Iterator[None]:
        """Requests may fail until every customer works again, but no answer may be wrong. A handover ends the sessions, and leaves the
        tasks of its last moment in the other region."""
        self.excused, self.excused_until, self.strands_tasks = [], float("inf"), is_handover
        yield
        self.await_rounds(2)
        self.excused_until, self.strands_tasks = time.monotonic(), False
        if is_handover:
            self.admin.cookies.clear()
        seconds = self.excused[-1] - self.excused[0] if self.excused else 0
        print(f"FIGURE: {what} failed {len(self.excused)} requests within {seconds:.0f} s", flush=True)

    def expect_settled(self) -> None:
        def check() -> None:
            for tenant in self.tenants:
                try:
                    tenant.look(self.ids)
                except AssertionError as error:  # waiting excuses no wrong answer
                    self.failures.append(f"{tenant.browser.user}: {error}")
                projects = len(tenant.page["projects"])
                expect(tenant.facts.due, {})
                expect(tenant.page["daily_cost"], projects * self.price)
                expect(tenant.browser.json("/orgs")["organizations"],
                       [{"id": tenant.id, "name": tenant.browser.user, "projects": projects}])
                amounts = [one["amount"] for one in tenant.page["invoices"]]
                expect(len(amounts), len(tenant.invoices))
                expect(amounts, [amount if known is None else known for amount, known in zip(amounts, tenant.invoices)])

        eventually("tasks and jobs have run, and the shards have the price", check, 90)

    def change_price(self) -> None:
        def expect_price() -> None:
            for address in self.addresses:
                expect(Browser("visitor", address).json("/pricing"), {"team": self.price})

        expect_price()
        self.price += 1
        self.admin.submit("/admin/saas/plan/1/change/", name="team", price=self.price, has_comments="on")
        expect_price()

    def add_member(self, tenant: Tenant) -> None:
        """A shard refers to the new user at once."""
        newcomer = Browser(tenant.name(), self.addresses[-1])
        newcomer.sign_up()
        newcomer.ask(tenant.path, status=404)
        tenant.browser.ask(tenant.path + "members", {"username": newcomer.user}, 201)
        tenant.members.append(newcomer.user)
        tenant.add_ticket(None, newcomer.user)
        newcomer.ask(tenant.path)

    def use_admin(self, tenant: Tenant) -> None:
        tenant.look(self.ids)
        if self.is_routed:
            self.admin.submit("/admin/saas/organization/", action="choose", _selected_action=tenant.id)
            listed = re.findall(r'/admin/saas/ticket/(\d+)/change/', self.admin.ask("/admin/saas/ticket/?all").partition("result_list")[2])
            expect(set(map(int, listed)), {one["id"] for one in tenant.page["tickets"]})
        name = tenant.name()
        self.admin.submit("/admin/saas/project/add/", organization=tenant.id, name=name)
        tenant.facts.require({("project", name): True})

    def verify(self, stage: str) -> None:
        """Lets everybody work, and then checks what needs a quiet moment."""
        assert not self.failures, self.failures[:10]
        self.await_rounds(2)
        with self.paused():
            tenant = self.tenants[self.price % TENANTS]
            self.admin.log_in()
            self.change_price()
            self.add_member(tenant)
            self.expect_settled()
            self.use_admin(tenant)
        assert not self.failures, self.failures[:10]
        print(f"VERIFIED {stage}: {sum(one.rounds for one in self.everyone)} rounds so far", flush=True)

    def bill(self, run_job: Callable[[], Any]) -> None:
        with self.paused():
            self.expect_settled()
            run_job()
            for tenant in self.tenants:
                tenant.invoices.append(tenant.page["daily_cost"])
            self.expect_settled()
