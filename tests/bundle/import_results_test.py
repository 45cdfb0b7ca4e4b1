"""After an import, a split and a move, the application gets the answers and the refusals that it got at the source."""
import unittest

from import_test import URI, ImportLab
from lab import Pod, eventually
from shard_lab import SmallShardLab
from tenant_migration import LATER_TABLE, force_later_tables

WEB = "postgresql://web:w%40b@pooler.invalid:6432/shop?schema=public&options=-c%20app.region%3Deu"
TENANTS = """
    CREATE TABLE invoices (id int PRIMARY KEY, tenant int NOT NULL, is_draft bool NOT NULL);
    INSERT INTO invoices SELECT n, n % 10, n > 500 FROM generate_series(1, 1000) n;
    ALTER TABLE invoices ENABLE ROW LEVEL SECURITY;
    CREATE POLICY own ON invoices TO tenants USING (tenant = current_setting('app.tenant')::int);
    CREATE POLICY final ON invoices AS RESTRICTIVE FOR SELECT TO web USING (NOT is_draft);
    CREATE POLICY everything ON invoices TO auditor, app USING (true);
    GRANT SELECT, INSERT, UPDATE, DELETE ON invoices TO tenants"""
GRANTS = """
    CREATE TABLE secrets (id int PRIMARY KEY); INSERT INTO secrets VALUES (1), (2);
    ALTER TABLE secrets ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY; CREATE POLICY first ON secrets USING (id = 1);
    CREATE VIEW drafts WITH (security_invoker) AS SELECT count(*) FROM invoices WHERE is_draft;
    CREATE TABLE people (id int PRIMARY KEY, password text); INSERT INTO people VALUES (1, 'x');
    CREATE TABLE audit (id int PRIMARY KEY, at timestamptz); INSERT INTO audit VALUES (1, '2027-01-31 23:30Z');
    REVOKE DELETE ON audit FROM shop;
    CREATE MATERIALIZED VIEW audited AS SELECT at::date FROM audit;
    CREATE FUNCTION wipe() RETURNS int LANGUAGE sql RETURN 1; REVOKE EXECUTE ON FUNCTION wipe FROM PUBLIC;
    ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;
    CREATE SEQUENCE tickets; GRANT USAGE ON tickets TO web;
    CREATE VIEW labels AS SELECT 'USER' AS kind, current_setting('app.current_user', true) AS name;
    CREATE SCHEMA web; CREATE TABLE web.own (id int PRIMARY KEY); GRANT USAGE ON SCHEMA web TO web;
    GRANT SELECT ON secrets, drafts, audited, web.own TO web; GRANT SELECT (id) ON people TO web; GRANT SELECT, INSERT ON audit TO web"""
DENIED, VIOLATES = "permission denied", "violates row-level security"
ANSWERS = {
    "SELECT count(*) FROM invoices": "50", "TABLE drafts": "0", "INSERT INTO invoices VALUES (0, 2, false)": VIOLATES,
    "TRUNCATE invoices": DENIED, "TABLE secrets": "1", "SELECT id FROM people": "1", "SELECT password FROM people": DENIED,
    "DELETE FROM audit": DENIED, "TABLE orders": DENIED, "SELECT wipe()": DENIED, "SELECT count(*) FROM own": "0",
    "SELECT at::date FROM audit": "2027-02-01", "TABLE audited": "2027-02-01", "SELECT interval '1 day'": "P1D",
    "SELECT nextval('tickets') > 0": "t", "SELECT setval('tickets', 5)": DENIED, "SELECT last_value FROM tickets": DENIED,
    "SHOW statement_timeout": "1min", "SELECT pg_encoding_to_char(encoding) FROM pg_database WHERE datname = current_database()": "LATIN1",
    "SELECT string_agg(name, ',' ORDER BY name) FROM unnest(ARRAY['Zucchini', 'apple']) AS name": "apple,Zucchini"}
ICU = "TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'en-US'"


def answer(pod: Pod, query: str, database: str, user: str) -> str:
    try:
        return pod.sql(query, database=database, user=user)
    except AssertionError as error:
        return next((words for words in (DENIED, VIOLATES) if words in str(error)), str(error))


class TwoLogins(ImportLab):
    def create_source(self) -> None:
        self.source.create_database("wal_level=logical", "intervalstyle=iso_8601")
        self.source.environment["PGCLIENTENCODING"] = "UTF8"
        self.source.sql("CREATE ROLE shop LOGIN REPLICATION BYPASSRLS PASSWORD 'p:w\\d'", "CREATE ROLE auditor", "CREATE ROLE tenants",
                        "CREATE ROLE web LOGIN PASSWORD 'w@b' IN ROLE tenants",
                        f"CREATE DATABASE shop OWNER shop {ICU} ENCODING LATIN1 LC_COLLATE 'C' LC_CTYPE 'C'",
                        "ALTER DATABASE shop SET timezone = 'Europe/Berlin'", "ALTER DATABASE shop SET log_statement = none",
                        "ALTER ROLE web SET statement_timeout = '1min'", "ALTER ROLE web IN DATABASE shop SET app.tenant = 1")

    def setUp(self) -> None:
        super().setUp()
        self.target.mount("import-login", {"uri": WEB})
        self.at_source(TENANTS)

    def assert_answers(self, pod: Pod, database: str, user: str) -> None:
        self.assertEqual({query: answer(pod, query, database, user) for query in ANSWERS}, ANSWERS)


class Kept(TwoLogins):
    def test_after_a_cutover(self) -> None:
        self.at_source(GRANTS)
        self.until_following()
        self.at_source("INSERT INTO secrets VALUES (3)", "GRANT UPDATE ON people TO web")
        self.assert_answers(self.source, "shop", "web")
        tag = self.follow("Cutover 1")
        self.assertEqual((tag["step"], tag.get("warning")), ("Done", None), tag)
        self.assert_answers(self.target, "app", "app")
        self.assertEqual(self.target.sql("UPDATE people SET id = 1", "SHOW app.region", "CREATE FUNCTION later() RETURNS int RETURN 1",
                                         "SELECT has_function_privilege('public', 'later()', 'EXECUTE')", user="app"), "eu\nf")
        self.assertEqual(self.target.sql("SELECT count(*) FROM secrets", "SELECT has_function_privilege('public', 'wipe()', 'EXECUTE')",
                                         "SELECT rolname, rolcanlogin FROM pg_roles WHERE rolname IN ('web', 'tenants', 'auditor')",
                                         "ALTER DATABASE app RESET timezone",
                                         "SELECT count(*) FROM pg_db_role_setting WHERE setconfig::text ~* 'log_statement|timezone'"),
                         "3\nf\nauditor|f\n0")
        self.assertEqual(self.target.sql(LATER_TABLE, user="app"), "1")
        self.assertEqual(self.target.sql("ALTER TABLE invoices NO FORCE ROW LEVEL SECURITY", "ALTER TABLE invoices ADD note text",
                                         "SELECT count(*) FROM invoices", user="app"), "1000")
        self.assertIn("must be owner", answer(self.target, "DROP SCHEMA scalableapp_policies CASCADE", "app", "app"))

    def test_an_ordinary_schema_whose_login_owns_one_table(self) -> None:
        self.at_source("DROP TABLE invoices", """
            CREATE TABLE changes (id int PRIMARY KEY, who name); CREATE VIEW recent AS SELECT id FROM changes;
            CREATE FUNCTION changes() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.who := session_user; RETURN NEW; END';
            CREATE TRIGGER changes BEFORE INSERT ON changes FOR EACH ROW EXECUTE FUNCTION changes();
            CREATE FUNCTION twice(uid int) RETURNS int LANGUAGE sql AS '
                -- uid is the ID of the current_user of Rails
                SELECT uid * 2'""")
        self.at_source("CREATE TABLE cached (id int PRIMARY KEY)", "ALTER TABLE cached OWNER TO web", "GRANT ALL ON cached TO shop",
                       "GRANT web TO shop", "CREATE ROLE readers ROLE web", "CREATE ROLE writers ROLE web",
                       "CREATE POLICY reads ON changes FOR SELECT TO readers USING (true)",
                       "CREATE POLICY writes ON changes FOR INSERT TO writers WITH CHECK (true)", user="postgres")
        self.assertEqual(self.follow()["problem"], "")
        self.until_following()
        self.assertEqual(self.follow("Cutover 1")["step"], "Done")
        self.assertEqual(self.target.sql(LATER_TABLE, user="app"), "1")


class AfterAFailure(TwoLogins):
    def test_the_source_is_lost(self) -> None:
        self.at_source(GRANTS)
        self.until_following()
        self.source.stop_postgres()
        self.assertEqual(self.follow("Cutover 1 accept-loss")["step"], "Done")
        self.assertEqual(self.target.sql(LATER_TABLE, user="app"), "1")
        self.assert_answers(self.target, "app", "app")

    def test_the_copy_follows_again_after_a_cutover_that_had_restricted_it(self) -> None:
        self.at_source(GRANTS)
        self.until_following()
        self.follow("Cutover 1", how="killed before the commit")
        self.assertIn("interrupted", self.follow("Cutover 1")["refusal"])
        self.at_source("INSERT INTO secrets VALUES (3)", "INSERT INTO people VALUES (2)", "DELETE FROM people WHERE id = 2")
        eventually("the rows arrive", lambda: self.target.sql("SELECT count(*) FROM secrets") == "3")
        attempts = iter(range(2, 1000))
        eventually("a cutover succeeds", lambda: self.follow(f"Cutover {next(attempts)}")["step"] == "Done")
        self.assert_answers(self.target, "app", "app")

    def test_a_locale_of_the_spec_is_used(self) -> None:
        self.target.sql("UPDATE pg_database SET datcollate = 'C', datctype = 'C' WHERE datname = 'template0'")
        self.until_following()
        self.assertEqual(self.target.sql("SHOW server_encoding", "SELECT 'Z' < 'a'"), "UTF8\nt")


class Refused(TwoLogins):
    def test_each_cause_has_a_remedy_that_works(self) -> None:
        self.add_extension("pg_cron", "CREATE SCHEMA cron; CREATE TABLE cron.job (jobid int, active bool, database text);")
        for commands, words, remedy in (
                ("CREATE VIEW totals AS SELECT count(*) FROM invoices; GRANT SELECT ON totals TO web",
                 "the view public.totals uses public.invoices as shop", "ALTER VIEW totals OWNER TO web"),
                ("CREATE FUNCTION total() RETURNS bigint LANGUAGE plpgsql AS 'BEGIN RETURN count(*) FROM invoices; END'; "
                 "CREATE FUNCTION report() RETURNS bigint SECURITY DEFINER LANGUAGE sql AS 'SELECT total()'",
                 "the function public.report() uses public.invoices as shop", "ALTER FUNCTION report OWNER TO web"),
                ("CREATE MATERIALIZED VIEW sums AS SELECT count(*) FROM invoices", "the materialized view public.sums reads",
                 "DROP MATERIALIZED VIEW sums"),
                ("CREATE POLICY named ON invoices USING (tenant::text = current_user)", "the policy named of public.invoices depends",
                 "ALTER POLICY named ON invoices USING (tenant::text = current_setting('app.tenant'))"),
                ("CREATE VIEW mine AS SELECT FROM orders WHERE id::text = USER", "the view public.mine depends", "DROP VIEW mine"),
                ("CREATE FUNCTION is_mine(who name) RETURNS bool LANGUAGE sql AS 'SELECT who = current_user'",
                 "the function public.is_mine(name) depends", "REVOKE ALL ON FUNCTION is_mine FROM PUBLIC"),
                ("CREATE FUNCTION claim() RETURNS int LANGUAGE sql AS "
                 "'SELECT id FROM orders WHERE id::text = current_user FOR UPDATE SKIP LOCKED'",
                 "the function public.claim() depends", "DROP FUNCTION claim"),
                ("RESET ROLE; CREATE ROLE t1 ROLE web; CREATE ROLE t2 ROLE web; CREATE POLICY a ON log TO t1 USING (day = 1); "
                 "CREATE POLICY b ON log TO t2 USING (day = 2)", "the policies of public.log tell t1, t2 apart", "REVOKE t2 FROM web"),
                ('CREATE TABLE "a b".log (id int PRIMARY KEY); GRANT SELECT ON "a b".log TO t1; GRANT SELECT ON log TO tenants',
                 "the tables named log tell t1, tenants apart", 'REVOKE t1 FROM web; DROP TABLE "a b".log'),
                ("ALTER TABLE invoices ADD day int REFERENCES log; GRANT SELECT ON log TO web", "run GRANT UPDATE (day) ON public.log TO",
                 "GRANT UPDATE (day) ON log TO web"),
                ("CREATE FUNCTION note() RETURNS void SECURITY DEFINER LANGUAGE sql AS 'INSERT INTO log VALUES (2)'",
                 "run GRANT INSERT ON public.log TO", "GRANT INSERT ON log TO web"),
                ("ALTER TABLE log ADD n serial", "run GRANT USAGE ON public.log_n_seq TO", "GRANT USAGE ON log_n_seq TO web"),
                ("RESET ROLE; ALTER TABLE invoices FORCE ROW LEVEL SECURITY; ALTER ROLE web BYPASSRLS", "web bypasses the forced",
                 "ALTER ROLE web NOBYPASSRLS"),
                ("RESET ROLE; ALTER ROLE shop NOBYPASSRLS", "would hide rows of public.invoices", "ALTER ROLE shop BYPASSRLS"),
                ("RESET ROLE; ALTER ROLE web SET session_replication_role = replica", "the source sets session_replication_role",
                 "ALTER ROLE web RESET session_replication_role"),
                ("RESET ROLE; CREATE ROLE admins; CREATE ROLE staff NOINHERIT IN ROLE admins ROLE web; GRANT ALL ON log TO admins",
                 "web has the privileges of admins only after SET ROLE", "REVOKE staff FROM web"),
                ("RESET ROLE; CREATE TEXT SEARCH CONFIGURATION pg_catalog.local (COPY = simple); "
                 "ALTER ROLE web SET default_text_search_config = 'pg_catalog.local'", "value of default_text_search_config",
                 "ALTER ROLE web SET default_text_search_config = simple")):
            self.at_source("SET ROLE shop", commands, user="postgres")
            tag = self.follow()
            self.assertEqual(tag["step"], "Checking", words)
            self.assertIn(words, tag["problem"])
            self.at_source(remedy, user="postgres")
        for command, words in (("CREATE EXTENSION pg_cron; INSERT INTO cron.job VALUES (7, true, 'shop')", "cannot see all jobs"),
                               ("GRANT USAGE ON SCHEMA cron TO shop; GRANT SELECT ON cron.job TO shop", "pg_cron's job 7")):
            self.source.sql(command, database="postgres")
            self.assertIn(words, self.follow()["problem"])
        self.source.sql("UPDATE cron.job SET active = false", database="postgres")
        self.assertEqual(self.follow()["problem"], "")

    def test_the_owner_is_not_taken_for_the_application_that_policies_bind(self) -> None:
        self.target.mount("import-login", {"uri": URI})
        self.assertIn("public.invoices bind tenants, but not the application's login shop", self.follow()["problem"])


class InShards(SmallShardLab):
    def test_a_split_and_a_move(self) -> None:
        self.first.sql("DROP DATABASE app", f"CREATE DATABASE app OWNER app {ICU}", "ALTER DATABASE app SET timezone = 'Asia/Tokyo'",
                       "CREATE ROLE auditor", database="postgres")
        self.name_shards("INSERT INTO orders (customer_id, token) SELECT id, (id % 3)::text FROM customers",
                         "ALTER TABLE orders ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY",
                         "CREATE POLICY everything ON orders TO auditor USING (true)",
                         "CREATE POLICY own ON orders TO app USING (token IN (SELECT id::text FROM products))")
        self.first.sql('GRANT ALL ON orders TO "app-mover"', "REVOKE DELETE ON orders FROM app",  # as an import leaves it
                       'GRANT ALL ON orders_id_seq TO "app-mover"', "REVOKE SELECT, UPDATE ON orders_id_seq FROM app")
        force_later_tables(self.first)
        self.assertIn("the policy own of public.orders reads public.products", self.request("check")["objections"][0])
        self.first.sql("ALTER POLICY own ON orders USING (token = '1')")
        self.split(1, 0)
        eventually("the split has ended", lambda: self.first.sql("SELECT count(*) FROM orders") == "0")
        self.assertEqual(self.reshard(0, 0)["kept"], [])
        shards = ("shard_0", "shard_1")
        self.assertEqual([sum(int(self.first.sql("SELECT count(*) FROM orders", database=shard, user=user)) for shard in shards)
                          for user in ("app", "postgres")], [200, 600])
        for shard in shards:
            self.assertEqual(self.must(shard, "SELECT 'a' < 'Z'", "SHOW timezone"), "t\nAsia/Tokyo")
            self.assertIn(DENIED, self.through_pooler(shard, "DELETE FROM orders"))
            self.assertIn(DENIED, self.through_pooler(shard, "SELECT setval('orders_id_seq', 1)"))
            self.assertEqual(self.first.sql(LATER_TABLE, database=shard, user="app"), "1")


if __name__ == "__main__":
    unittest.main()
