"""Whole members replicate the tables of `copiedTables` in whichever region is the primary."""
from dataclasses import replace

from lab import eventually
from member_lab import main
from region_lab import Region, RegionLab
from shard_lab import tables


class Handover(RegionLab):
    def change_price(self, region: Region, price: int) -> None:
        eventually("the region takes the write", lambda: region.sql("app", f"UPDATE plans SET price = {price}") == "")
        eventually("every shard of both regions has the price", lambda: {
            one.sql(f"shard_{shard}", "SELECT price FROM plans") for one in (self.east, self.west) for shard in (0, 1)} == {str(price)}, 45)

    def test_the_new_primary_region_goes_on(self) -> None:
        east, west = self.east, self.west
        self.assertEqual(east.sql("app", "CREATE TABLE plans (id int PRIMARY KEY, price int); INSERT INTO plans VALUES (1, 10)"), "")
        for region in (east, west):
            region.sharding = replace(region.sharding, tables=tables({"customers": "id"}, "plans"))
            region.place()
        eventually("the mover has the table", lambda: east.mover().get("id") == east.sharding.id)
        self.split(0, 1)
        west.await_map(0, 1)
        self.change_price(east, 20)
        for region in (west, east):
            region.ask(primary="west", term=2, drained=True, flushed=2)
        west.await_state("Primary")
        east.await_state("Following")
        self.change_price(west, 30)
        self.assertIn("DATABASE_URL", west.sql("shard_1", "DELETE FROM plans"))
        eventually("west reports the lag", lambda: west.mover().get("sharedLagSeconds") == 0)
        self.assertEqual(east.first.sql("SELECT slot_name FROM pg_replication_slots WHERE slot_type = 'logical'"), "")


if __name__ == "__main__":
    main()
