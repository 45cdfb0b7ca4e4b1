"""What a database member does with a time zone, as judged by a real PostgreSQL."""
import glob
import os
import tempfile
import unittest

from scalableapp import time_zone

os.environ["PATH"] = os.pathsep.join([*glob.glob("/usr/lib/postgresql/*/bin"), os.environ["PATH"]])


class TimeZone(unittest.TestCase):
    def setUp(self) -> None:
        class Handler:
            def get_server_parameters(self, config: dict[str, str]) -> dict[str, str]:
                return dict(config)

        self.file = os.path.join(self.enterContext(tempfile.TemporaryDirectory()), "postgresql.conf")
        self.unknown = time_zone.guard(Handler, self.file)
        self.parameters = Handler().get_server_parameters

    def test_an_unknown_one_leaves_the_present_one_until_it_is_corrected(self) -> None:
        with open(self.file, "w", encoding="ascii") as file:
            file.write("timezone = 'Asia/Tokyo'\n")
        self.assertEqual(self.parameters({"timezone": "Berlin", "jit": "off"}), {"timezone": "Asia/Tokyo", "jit": "off"})
        self.assertEqual(self.unknown(), "Berlin")
        self.assertEqual(self.parameters({"timezone": "Europe/Berlin"}), {"timezone": "Europe/Berlin"})
        self.assertIsNone(self.unknown())

    def test_a_new_database_starts_without_an_unknown_one(self) -> None:
        self.assertEqual(self.parameters({"timezone": "Berlin"}), {})
        self.assertEqual(self.unknown(), "Berlin")
        self.assertEqual(self.parameters({}), {})
        self.assertIsNone(self.unknown())


if __name__ == "__main__":
    unittest.main()
