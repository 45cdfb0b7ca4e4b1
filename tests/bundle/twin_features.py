"""The features of PostgreSQL from which twin_test.py draws its schemas.

A statement's {k} is a customer, {n} a number that no other statement has, and {key} the customer's value of the feature's own key.
Values in a column `issued` come from a sequence, so they have to be distinct rather than equal to the twin's."""
import dataclasses
import hashlib
import uuid
from collections.abc import Callable

CUSTOMERS = 8
ROW = "id int PRIMARY KEY, customer int NOT NULL"
SECOND_LOGIN = "CREATE ROLE copier LOGIN REPLICATION BYPASSRLS PASSWORD 'copier' IN ROLE app"
LONG_TEXT = "(SELECT string_agg(md5(concat({n}, ' ', i)), '') FROM generate_series(1, 300) i)"


@dataclasses.dataclass(frozen=True)
class Feature:
    table: str  # as `sharding.tables` names it
    create: str
    writes: tuple[str, ...]  # the first one inserts
    changes: tuple[str, ...] = ()  # of the schema, in this order
    key: str = "customer"  # empty: the table stays in `app`
    key_of: Callable[[int], str] | None = None
    remedies: dict[str, str] = dataclasses.field(default_factory=dict)  # by the words with which a refusal advises it
    more_sharded: tuple[str, ...] = ()
    copied: tuple[str, ...] = ()
    since: int = 15


def table(name: str, columns: str, values: str, update: str, before: str = "", after: str = "", **more: object) -> Feature:
    """One with an ID and a customer, followed by `columns`."""
    writes = (f"INSERT INTO {name} VALUES ({{n}}, {{k}}, {values})", f"UPDATE {name} SET {update} WHERE customer = {{k}}",
              f"DELETE FROM {name} WHERE id = (SELECT min(id) FROM {name} WHERE customer = {{k}})")
    return dataclasses.replace(Feature(name, f"{before}; CREATE TABLE {name} ({ROW}, {columns}); {after}", writes), **more)


BASE = Feature("customers", "CREATE TABLE customers (id int PRIMARY KEY, visits int NOT NULL DEFAULT 0); "
                            f"INSERT INTO customers SELECT generate_series(0, {CUSTOMERS - 1})",
               ("UPDATE customers SET visits = visits + 1 WHERE id = {k}",), key="id",
               changes=("ALTER TABLE customers ADD since date DEFAULT '2020-02-29'", "CREATE INDEX ON customers (visits)",
                        "COMMENT ON COLUMN customers.visits IS 'so far'"))

FEATURES = [
    table("enums", "state state", "'new'", "state = 'paid'", before="CREATE TYPE state AS ENUM ('new', 'paid')",
          changes=("ALTER TYPE state ADD VALUE 'lost' BEFORE 'paid'",)),
    table("domains", "price cents", "{n}", "price = price + 1", before="CREATE DOMAIN cents AS bigint CHECK (VALUE >= 0)",
          changes=("ALTER DOMAIN cents SET DEFAULT 5",)),
    table("composites", "home address, tags text[][]", "('Straße \"{n}\"', NULL), '{{{{a,NULL}},{{\"\",b}}}}'", "home.zip = {n}",
          before="CREATE TYPE address AS (street text, zip int)", changes=("ALTER TYPE address RENAME ATTRIBUTE street TO road",)),
    table("documents", "raw json, parsed jsonb", """'{{"b": 1,  "b": {n}}}', '[{n}, null]'""", "parsed = parsed || '{n}'",
          changes=("CREATE INDEX ON documents USING gin (parsed)",)),
    table("toasted", "body text, seen int", LONG_TEXT + ", 0", "seen = {n}",
          changes=("ALTER TABLE toasted ALTER body SET STORAGE EXTERNAL",)),
    table("numbers", "f float8, d numeric, i interval, t timestamptz, b bytea",
          r"0.1::float8 + {n}, 'NaN', '1 mon -2 days', '2021-03-28 02:30+02', '\x00ff'", "f = f / 3, t = 'infinity'",
          changes=("ALTER TABLE numbers ALTER i TYPE interval USING i * 2",)),
    table("stored", "title text, words tsvector GENERATED ALWAYS AS (to_tsvector('english', title)) STORED", "'moving tables {n}'",
          "title = title || ' again'"),
    table("virtuals", "price int, gross int GENERATED ALWAYS AS (price * 2) VIRTUAL", "{n}", "price = price + 1", since=18),
    table("identities", "seen int, issued bigint GENERATED ALWAYS AS IDENTITY", "0", "seen = {n}"),
    table("blocks", "seen int, issued bigint DEFAULT nextval('block_ids')", "0", "seen = {n}",
          before="CREATE SEQUENCE block_ids INCREMENT 50", changes=("ALTER SEQUENCE block_ids OWNED BY blocks.issued",)),
    table("bookings", "during int4range, EXCLUDE USING gist (customer WITH =, during WITH &&)", "'[{n},{n}]'", "during = during",
          before="CREATE EXTENSION btree_gist"),
    table("profiles", "email citext, attrs hstore", "'Someone{n}@Example.com', 'a=>NULL'", "attrs = attrs || 'n=>{n}'",
          before="CREATE EXTENSION citext; CREATE EXTENSION hstore", changes=("CREATE EXTENSION pg_trgm",)),
    table("policed", "seen int", "0", "seen = {n}", changes=("ALTER POLICY own ON policed USING (customer > 2)",),
          after="ALTER TABLE policed ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON policed USING (customer = 1)"),
    table("forced", "seen int", "0", "seen = {n}", remedies={"name a second login": SECOND_LOGIN},
          after="ALTER TABLE forced ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY; CREATE POLICY anybody ON forced USING (true)"),
    table("unlogged", "seen int", "0", "seen = {n}", after="ALTER TABLE unlogged SET UNLOGGED",
          remedies={"SET LOGGED": "ALTER TABLE unlogged SET LOGGED"}),
    table("scans", "seen int, content oid", "0", "seen = {n}", after="INSERT INTO scans VALUES (0, 1, 0, lo_from_bytea(7, 'a contract'))",
          remedies={"store them as bytea": "ALTER TABLE scans ALTER content TYPE bytea USING lo_get(content); SELECT lo_unlink(7)"}),
    table("audited", "seen int", "0", "seen = {n}", more_sharded=("audits",),
          after="CREATE TABLE audits (issued bigserial PRIMARY KEY, customer int NOT NULL, what text); CREATE FUNCTION audit() RETURNS "
                "trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO audits VALUES (DEFAULT, NEW.customer, TG_OP); RETURN NULL; END'; "
                "CREATE TRIGGER audit AFTER INSERT OR UPDATE ON audited FOR EACH ROW EXECUTE FUNCTION audit()",
          changes=("ALTER TABLE audited DISABLE TRIGGER audit",)),
    table("viewed", "seen int", "0", "seen = {n}", after="CREATE VIEW recent AS SELECT id FROM viewed WHERE seen > 0; "
                                                         "CREATE MATERIALIZED VIEW known AS SELECT id FROM customers",
          changes=("CREATE OR REPLACE VIEW recent AS SELECT id FROM viewed WHERE seen > 9",
                   "SET LOCAL scalableapp.guards = off; REFRESH MATERIALIZED VIEW known")),
    table("indexed", "title text", "'Title {n}'", "title = upper(title)", changes=("ALTER TABLE indexed SET (fillfactor = 70)",),
          after="CREATE UNIQUE INDEX ON indexed (customer, lower(title)) INCLUDE (id) WHERE id > 0"),
    table("checked", "code text CHECK (is_code(code))", "'c{n}'", "code = code || 'x'",
          before="CREATE FUNCTION is_short(text) RETURNS bool IMMUTABLE LANGUAGE sql AS 'SELECT length($1) < 999'; "
                 "CREATE FUNCTION is_code(text) RETURNS bool IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN is_short($1); END'",
          remedies={"OWNER TO postgres": "ALTER FUNCTION is_code OWNER TO postgres",
                    "SET search_path = public": "ALTER FUNCTION is_code SET search_path = public"}),
    table("aged", "gone text, seen int", "0", "seen = {n}", after="ALTER TABLE aged DROP gone, ADD late text DEFAULT 'at once'",
          changes=("ALTER TABLE aged RENAME late TO later", "ALTER TABLE aged DROP later")),
    table("addresses", "country char(2) REFERENCES countries, FOREIGN KEY (customer) REFERENCES customers DEFERRABLE", "'NZ'",
          "country = 'IS'", copied=("countries",),
          before="CREATE TABLE countries (code char(2) PRIMARY KEY); INSERT INTO countries VALUES ('NZ'), ('IS')"),
    table("unsharded", "seen int, issued serial", "0", "seen = {n}", key="", changes=("ALTER TABLE unsharded ADD CHECK (seen >= 0)",)),
    table("parents", "seen int", "0", "seen = {n}", more_sharded=("heirs",),
          after="CREATE TABLE heirs (PRIMARY KEY (id)) INHERITS (parents); INSERT INTO heirs VALUES (-1, 1, 0), (-2, 2, 0)",
          remedies={"uses table inheritance": "ALTER TABLE heirs NO INHERIT parents"}),
    Feature("Sales Book.Lines", f'CREATE SCHEMA "Sales Book"; CREATE TABLE "Sales Book"."Lines" ({ROW}, "order" text, "100%" text)',
            ("""INSERT INTO "Sales Book"."Lines" VALUES ({n}, {k}, E'tab\\t東京\\\\N', '')""",
             'UPDATE "Sales Book"."Lines" SET "100%" = NULL WHERE customer = {k}')),
    Feature("keyless", "CREATE TABLE keyless (customer int NOT NULL, tag int)",
            ("INSERT INTO keyless VALUES ({k}, NULL), ({k}, 7), ({k}, 7)", "DELETE FROM keyless WHERE customer = {k} AND tag IS NULL",
             "UPDATE keyless SET tag = 8 WHERE ctid = (SELECT min(ctid) FROM keyless WHERE customer = {k} AND tag = 7)"),
            remedies={"updates of public.keyless": "ALTER TABLE keyless REPLICA IDENTITY FULL"}),
    Feature("payloads", "CREATE TABLE payloads (customer int NOT NULL, body json)",
            ("INSERT INTO payloads VALUES ({k}, '[{n}]')", "UPDATE payloads SET body = '{{}}' WHERE customer = {k}"),
            remedies={"payloads cannot be replicated without a key": "ALTER TABLE payloads ADD issued bigserial PRIMARY KEY"}),
    Feature("ranked", "CREATE TABLE ranked (customer int, place int, PRIMARY KEY (customer, place) DEFERRABLE)",
            ("INSERT INTO ranked VALUES ({k}, {n}), ({k}, -{n})", "UPDATE ranked SET place = -place WHERE customer = {k}"),
            remedies={"updates of public.ranked": "ALTER TABLE ranked REPLICA IDENTITY FULL"}),
    Feature("events", "CREATE TABLE events (id int, customer int NOT NULL, day int, PRIMARY KEY (id, day)) PARTITION BY RANGE (day); "
                      "CREATE TABLE events_1 PARTITION OF events FOR VALUES FROM (0) TO (10); "
                      "CREATE TABLE events_2 PARTITION OF events FOR VALUES FROM (10) TO (20)",
            ("INSERT INTO events VALUES ({n}, {k}, 5)", "UPDATE events SET day = 20 - day WHERE customer = {k}"),
            changes=("CREATE TABLE events_rest PARTITION OF events DEFAULT",)),
    Feature("hashed", f"CREATE TABLE hashed ({ROW}) PARTITION BY HASH (id); " + "; ".join(
        f"CREATE TABLE hashed_{n} PARTITION OF hashed FOR VALUES WITH (MODULUS 2, REMAINDER {n})" for n in (0, 1)),
            ("INSERT INTO hashed VALUES ({n}, {k})", "UPDATE hashed SET id = -id WHERE customer = {k}")),
    Feature("devices", "CREATE TABLE devices (owner uuid, id int, PRIMARY KEY (owner, id))",
            ("INSERT INTO devices VALUES ('{key}', {n})", "UPDATE devices SET id = -id WHERE owner = '{key}'"), key="owner",
            key_of=lambda customer: str(uuid.UUID(bytes=hashlib.md5(bytes([customer])).digest()))),
    Feature("handles", 'CREATE TABLE handles (id int PRIMARY KEY, name varchar(20) COLLATE "C" NOT NULL)',
            ("INSERT INTO handles VALUES ({n}, '{key}')", "UPDATE handles SET id = -id WHERE name = '{key}'"), key="name",
            key_of=lambda customer: f"Zoë {customer}"),
]
