"""What the database of an application with several tenants consists of. A seed draws some of these features.

The SQL has blanks: {database}, {owner} (of the tables), {login} (of the application), and {n} for a tenant's number. A statement
with {n} in `create` runs once for each tenant."""
import dataclasses
import random
import re
from collections.abc import Iterator

TENANTS = range(1, 7)
OPTIONAL_FEATURES_OF_A_SEED = 5


@dataclasses.dataclass(frozen=True)
class Feature:
    name: str
    create: tuple[str, ...] = ()  # run as the owner
    as_superuser: tuple[str, ...] = ()  # run before those
    reads: tuple[str, ...] = ()
    writes: tuple[str, ...] = ()  # each is rolled back, so every script finds the same data
    options: str = ""  # of CREATE DATABASE
    cause: str = ""  # a regular expression for the refusal that names this feature. Empty: no path may refuse it
    since: int = 0  # the first version of PostgreSQL that has it
    only_elsewhere: bool = False  # the operator creates no such database, so only an import meets it


@dataclasses.dataclass(frozen=True)
class Names:
    database: str
    owner: str
    login: str


def table(name: str, clause: str = "") -> tuple[str, ...]:
    """Returns the statements for a table in which each tenant has three rows."""
    return (f"CREATE TABLE {name} (id int PRIMARY KEY, tenant text NOT NULL, amount int NOT NULL) {clause}",
            *([f"CREATE TABLE {name}_rest PARTITION OF {name} DEFAULT"] if clause else []),
            f"INSERT INTO {name} SELECT 10 * {{n}} + k, 'tenant{{n}}', k FROM generate_series(1, 3) k",
            f"GRANT SELECT, INSERT, UPDATE, DELETE ON {name} TO {{login}}")


def secured(name: str, clause: str = "", policy: str = "USING (tenant = current_setting('app.tenant', true))") -> tuple[str, ...]:
    return (*table(name, clause), f"ALTER TABLE {name} ENABLE ROW LEVEL SECURITY", f"CREATE POLICY own ON {name} {policy}")


def rows_of(name: str) -> tuple[str]:
    return (f"SELECT tenant, sum(amount) FROM public.{name} GROUP BY 1 ORDER BY 1",)


def changes_of(name: str) -> tuple[str, ...]:
    return (f"UPDATE public.{name} SET amount = 0", f"DELETE FROM public.{name}", f"INSERT INTO public.{name} VALUES (1, 'tenant1', 1)")


def setting(name: str, value: str, place: str, *reads: str, cause: str = "") -> Feature:
    command = {"database": "ALTER DATABASE {database}", "role": "ALTER ROLE {login}", "server": "ALTER SYSTEM",
               "role in the database": "ALTER ROLE {login} IN DATABASE {database}"}[place]
    return Feature(f"{name} of the {place}", as_superuser=(f"{command} SET {name} = {value}",), reads=reads, cause=cause,
                   only_elsewhere=place == "server")


BASE = Feature(
    "schemas",
    ("CREATE SCHEMA tenant{n}", "CREATE TABLE tenant{n}.orders (owner text PRIMARY KEY)",
     "INSERT INTO tenant{n}.orders VALUES ('tenant{n}')", "GRANT USAGE ON SCHEMA tenant{n} TO {login}",
     "GRANT SELECT ON tenant{n}.orders TO {login}", "CREATE TABLE names (name text PRIMARY KEY)",
     "INSERT INTO names VALUES ('apple'), ('Éclair'), ('Mango'), ('Zucchini'), ('Ärger'), ('Affe'), ('item 10'), ('item 9'), ('_x')",
     "CREATE SEQUENCE tickets", "GRANT SELECT ON names TO {login}", "GRANT USAGE, UPDATE ON tickets TO {login}"),
    reads=("SELECT owner FROM orders", "SELECT name FROM public.names ORDER BY name",
           "SELECT upper(name), length(name), name ~ '^\\w+$' FROM public.names ORDER BY name COLLATE \"C\"",
           "SELECT '2027-01-31 23:30Z'::timestamptz::date::text, extract(epoch FROM '2027-07-01 12:00'::timestamptz)::int8"))
ROW_SECURITY = Feature("row-level security", secured("invoices"), reads=rows_of("invoices"), writes=changes_of("invoices"))
ROLES = Feature(
    "a role for each tenant",
    (*secured("letters", policy="USING (tenant = current_user)"), "GRANT SELECT, UPDATE ON letters TO tenant{n}",
     "GRANT USAGE ON SCHEMA tenant{n} TO tenant{n}", "GRANT SELECT ON tenant{n}.orders TO tenant{n}"),
    ("CREATE ROLE tenant{n} ROLE {login}",), rows_of("letters"), changes_of("letters"), cause=r"tenant\d|letters")

LOCALES = (
    Feature("the default locale"),
    Feature("English", options="LOCALE_PROVIDER icu ICU_LOCALE 'en-US'"),
    Feature("Swedish with numbers", options="LOCALE_PROVIDER icu ICU_LOCALE 'sv-u-kn'"),
    Feature("the locale C", options="LOCALE 'C'"),
    Feature("the builtin locale C", options="LOCALE_PROVIDER builtin BUILTIN_LOCALE 'C'", since=17),
    Feature("rules of ICU", options="LOCALE_PROVIDER icu ICU_LOCALE 'en' ICU_RULES '&z < a'", cause="rules|locale", since=16),
    Feature("Latin-1", options="ENCODING 'LATIN1' LOCALE 'C'", cause="encoding|LATIN1", only_elsewhere=True))
ZONES = (Feature("the default time zone"),
         *(setting("timezone", "'Pacific/Auckland'", place) for place in ("database", "role", "role in the database", "server")))
OPTIONAL = (
    Feature("forced row-level security", (*secured("payslips"), "ALTER TABLE payslips FORCE ROW LEVEL SECURITY"),
            reads=rows_of("payslips"), writes=changes_of("payslips"), cause="payslips"),
    Feature("row-level security with partitions", secured("events", "PARTITION BY RANGE (id)"),
            reads=rows_of("events") + rows_of("events_rest"), writes=changes_of("events"), cause="events"),
    Feature("a policy for the login", secured("notes", policy="TO {login} USING (tenant = current_setting('app.tenant', true))"),
            reads=rows_of("notes"), writes=changes_of("notes"), cause="notes"),
    Feature("row-level security without a policy", (*table("drafts"), "ALTER TABLE drafts ENABLE ROW LEVEL SECURITY"),
            reads=rows_of("drafts"), writes=changes_of("drafts"), cause="drafts"),
    Feature("the owner's view of all tenants",
            (*secured("sales"), "CREATE VIEW all_sales AS SELECT sum(amount) FROM sales", "GRANT SELECT ON all_sales TO {login}"),
            reads=("TABLE public.all_sales", *rows_of("sales")), cause="sales"),
    Feature("the owner's function over all tenants",
            (*secured("seats"), "CREATE FUNCTION all_seats() RETURNS int8 SECURITY DEFINER LANGUAGE plpgsql AS "
                                "'BEGIN RETURN (SELECT count(*) FROM public.seats); END'"),
            reads=("SELECT public.all_seats()", *rows_of("seats")), cause="seats"),
    Feature("a materialized view of all tenants",
            (*secured("visits"), "CREATE MATERIALIZED VIEW all_visits AS SELECT count(*) FROM visits",
             "GRANT SELECT ON all_visits TO {login}"),
            reads=("TABLE public.all_visits", *rows_of("visits")), cause="visits"),
    Feature("a table that is only appended to", (*table("audit"), "REVOKE UPDATE, DELETE, TRUNCATE ON audit FROM {login}"),
            reads=(*rows_of("audit"), "SELECT has_table_privilege('public.audit', 'TRUNCATE')"), writes=changes_of("audit"), cause="audit"),
    Feature("a hidden column", (*table("cards"), "REVOKE SELECT ON cards FROM {login}", "GRANT SELECT (id, tenant) ON cards TO {login}"),
            reads=(*rows_of("cards"), "SELECT count(id) FROM public.cards"), cause="cards"),
    Feature("a forbidden function",
            ("CREATE FUNCTION refund() RETURNS int LANGUAGE sql RETURN 1", "REVOKE EXECUTE ON FUNCTION refund FROM PUBLIC, {login}"),
            reads=("SELECT public.refund()",), cause="refund"),
    Feature("a schema with the login's name",
            ("CREATE SCHEMA {login}", "GRANT USAGE ON SCHEMA {login} TO {login}", *table("{login}.prices"), *table("public.prices"),
             "UPDATE public.prices SET amount = 0"),
            reads=("SELECT sum(amount) FROM prices",), cause=r"search_path|\$user"),
    setting("DateStyle", "'ISO, DMY'", "database", "SELECT extract(month FROM '01/02/2027'::date)::int"),
    setting("IntervalStyle", "iso_8601", "role", "SELECT '36 hours'::interval::text"),
    setting("default_text_search_config", "german", "role in the database", "SELECT to_tsvector('die Häuser')::text"),
    setting("default_transaction_isolation", "'repeatable read'", "role", "SHOW transaction_isolation"),
    setting("bytea_output", "escape", "server", "SELECT 'abc'::bytea::text"),
    setting("search_path", "\"$user\", \"Odd, one\", public", "database", "SELECT current_setting('search_path') ~ '\"Odd, one\"'"),
    setting("app.currency", "'it''s EUR'", "database", "SELECT current_setting('app.currency', true)", cause=r"app\.currency"))


@dataclasses.dataclass(frozen=True)
class Application:
    seed: int
    features: tuple[Feature, ...]
    names: Names = Names("app", "app", "app")

    def without(self, features: list[Feature]) -> "Application":
        return dataclasses.replace(self, features=tuple(one for one in self.features if one not in features))

    def named_by(self, refusal: str) -> list[Feature]:
        return [one for one in self.features if one.cause and re.search(one.cause, refusal)]

    def creation(self) -> str:
        options = " ".join(one.options for one in self.features)
        return f"CREATE DATABASE {self.names.database} OWNER {self.names.owner} TEMPLATE template0 {options}"

    def statements(self) -> Iterator[str]:
        """For a superuser's session in the new database."""
        for one in self.features:
            for text in ("RESET ROLE", *one.as_superuser, "SET ROLE {owner}", *one.create):
                for number in TENANTS if "{n}" in text else [0]:
                    yield text.format(n=number, **dataclasses.asdict(self.names))

    def __str__(self) -> str:
        return f"SEEDS={self.seed}, the login {self.names.login}, with " + ", ".join(one.name for one in self.features)


def drawn(seed: int) -> Application:
    """As it is before an import. Two of three log in as another user than the tables' owner."""
    dice = random.Random(seed)
    features = (BASE, ROW_SECURITY, dice.choice(LOCALES), dice.choice(ZONES), *[ROLES] * dice.randrange(2),
                *dice.sample(OPTIONAL, OPTIONAL_FEATURES_OF_A_SEED))
    return Application(seed, features, Names("shop", "shop", dice.choice(("shop", "web", "web"))))
