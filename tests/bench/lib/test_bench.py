"""The benchmark's own tests: python3 -B -m unittest discover -s tests/bench/lib"""
import unittest

from apps import app, is_autoscaled
from figures import Figures, number, percentile, verdict
from scene_calls import by_verb


class Judging(unittest.TestCase):
    def test_percentiles(self):
        self.assertEqual(percentile([5, 1, 4, 2, 3], 0.5), 3)
        self.assertEqual(percentile(range(1, 101), 0.99), 99)
        self.assertEqual(percentile([7], 0.99), 7)

    def test_verdicts(self):
        self.assertEqual([verdict(most, 25) for most in (25, 24, None)], ["met (≤ 25)", "MISSED (≤ 24)", ""])

    def test_medians_survive_a_resume(self):
        figures = Figures()
        for value in (1, 9, 2):
            figures.add("s", "r", "MiB", value, most=2)
        again = Figures()
        again.merge(figures.stored())
        line = again.lines()[0]
        self.assertEqual((line["value"], line["runs"], line["verdict"]), (2, 3, "met (≤ 2)"))

    def test_numbers(self):
        self.assertEqual([number(value) for value in (0, 1234.5, 12.345, 0.01234)], ["0", "1234", "12.3", "0.0123"])

    def test_calls_by_verb(self):
        verbs = by_verb({"apply services": 2, "apply deployments": 3, "apply scalableapps/status": 4, "watch pods": 1})
        self.assertEqual(dict(verbs), {"apply": 5, "status": 4, "watch": 1})


class Workload(unittest.TestCase):
    def test_every_kind_of_child_is_asked_for(self):
        self.assertTrue(is_autoscaled(9))
        self.assertIn("autoscaling", app(9)["spec"]["web"])
        self.assertEqual(app(8)["spec"]["web"]["replicas"], 2)
        self.assertNotIn("autoscaling", app(9, pods=0)["spec"]["web"])


if __name__ == "__main__":
    unittest.main()
