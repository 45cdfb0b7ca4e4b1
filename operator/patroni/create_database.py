"""create_database.py CONNECTION: gives a new cluster its users and the application's database. Patroni runs it once, on the
first primary, before anybody else can log in."""
import os
import sys

import data_directory
import psycopg2
from psycopg2 import extensions, sql

connection = psycopg2.connect(sys.argv[1])
connection.autocommit = True  # a database is not created in a transaction


def create_user(name, purpose, rights=""):
    password = os.environ[purpose + "_PASSWORD"]
    # What is sent is what the server keeps: the password itself reaches no log.
    secret = extensions.encrypt_password(password, name, connection, "scram-sha-256")
    command = sql.SQL("CREATE ROLE {} LOGIN " + rights + " PASSWORD {}")
    with connection.cursor() as cursor:
        cursor.execute(command.format(sql.Identifier(name), sql.Literal(secret)))
    return sql.Identifier(name)


# Patroni makes the first two as well, a moment later: a member that was ended in between would lack them for good.
create_user("replicator", "REPLICATION", "REPLICATION")
create_user("rewind", "REWIND")
owner = create_user(os.environ["APPLICATION_USERNAME"], "APPLICATION")
with connection.cursor() as cursor:
    database = sql.Identifier(os.environ["APPLICATION_DATABASE"])
    cursor.execute(sql.SQL("CREATE DATABASE {} OWNER {}").format(database, owner))
    cursor.execute("SHOW data_directory")
    data_directory.create_marker(os.path.join(cursor.fetchone()[0], data_directory.COMPLETE))
