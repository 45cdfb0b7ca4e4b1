"""How long the move of one shard takes, by its size, on loopback servers with a ledger that writes. Needs root.
    tests/bundle/run build/dev/images ../bench/shard_move.py Sizes"""
import os
import sys
import time
import unittest

sys.path.insert(0, os.path.join(os.path.dirname(__file__), "..", "bundle"))
import shard_lab  # noqa: E402

ROWS_OF_100_MB = 400_000


class Sizes(shard_lab.ShardLab):
    shards = 2

    def test_100_mb_and_1_gb(self) -> None:
        self.name_shards("CREATE TABLE ballast (n int PRIMARY KEY, a text, b text)")
        self.split(1, 0)
        rows, place = 0, 1
        for wanted in (ROWS_OF_100_MB, 3 * ROWS_OF_100_MB, 10 * ROWS_OF_100_MB):
            size = self.clusters[place].sql("INSERT INTO ballast SELECT n, md5(n::text) || md5((-n)::text), repeat(md5((n * 7)::text), 4) "
                                            f"FROM generate_series({rows + 1}, {wanted}) n", "VACUUM",
                                            "SELECT pg_size_pretty(pg_database_size('shard_0'))", database="shard_0")
            rows, place = wanted, 3 - place
            with self.ledger(size) as found:
                started = time.monotonic()
                self.place(place, 0)
                tag = self.await_idle(place, 0, seconds=1200)
                print(f"SCENE {size}: {time.monotonic() - started:.0f} s, {tag['last']}", file=sys.stderr)
            self.assert_nothing_lost(found)


if __name__ == "__main__":
    unittest.main()
