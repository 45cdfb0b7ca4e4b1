"""create_database.py CONNECTION: gives a new cluster its users and the application's database. Patroni runs it once, on the
first primary, before anybody else can log in. A restored cluster has them already, and gets this application's passwords."""
import os

from scalableapp import data_directory, logins, sql


def ensure_user(cursor, name, purpose, rights=""):
    if not sql.rows(cursor, "SELECT FROM pg_roles WHERE rolname = %s", name):
        sql.run(cursor, "CREATE ROLE {} " + rights, name)
    sql.set_password(cursor, name, os.environ[purpose + "_PASSWORD"])


with sql.superuser() as cursor:
    # Patroni makes the first two as well, a moment later: a member that was ended in between would lack them for good.
    ensure_user(cursor, "replicator", "REPLICATION", "REPLICATION")
    ensure_user(cursor, "rewind", "REWIND")
    user, database = os.environ["APPLICATION_USERNAME"], os.environ["APPLICATION_DATABASE"]
    owner = logins.OWNER if user == logins.SECOND else user  # the Secret may have been rotated before this data existed
    ensure_user(cursor, owner, "APPLICATION")
    logins.bring_in_line(logins.Binding(user, {user: os.environ["APPLICATION_PASSWORD"]}, ""), is_primary=True)
    if not sql.rows(cursor, "SELECT FROM pg_database WHERE datname = %s", database):
        sql.run(cursor, "CREATE DATABASE {} OWNER {}", database, owner)
    # Not in the application's database: migration tools refuse a schema that is not empty.
    if sql.rows(cursor, "SELECT FROM pg_settings WHERE name = 'pg_stat_statements.max'"):
        cursor.execute("CREATE EXTENSION IF NOT EXISTS pg_stat_statements SCHEMA public")
    data_directory.create_marker(os.path.join(sql.rows(cursor, "SHOW data_directory")[0][0], data_directory.COMPLETE))
