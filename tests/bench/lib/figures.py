"""The measured figures and their table."""
import math
import statistics


def percentile(values, share):
    ordered = sorted(values)
    return ordered[min(len(ordered) - 1, math.ceil(share * len(ordered)) - 1)]


class Figures:
    """Values by scene and row. Several values of one row become their median."""

    def __init__(self):
        self.rows = {}

    def add(self, scene, row, unit, value, most=None):
        """`most` is the target: the largest acceptable value."""
        self.rows.setdefault((scene, row), {"unit": unit, "most": most, "values": []})["values"].append(value)

    def merge(self, stored):
        for scene, row, entry in stored:
            for value in entry["values"]:
                self.add(scene, row, entry["unit"], value, entry["most"])

    def stored(self):
        return [(scene, row, entry) for (scene, row), entry in self.rows.items()]

    def median(self, scene, row):
        entry = self.rows.get((scene, row))
        return statistics.median(entry["values"]) if entry else None

    def lines(self):
        out = []
        for (scene, row), entry in self.rows.items():
            value = self.median(scene, row)
            out.append({"scene": scene, "row": row, "unit": entry["unit"], "value": value, "runs": len(entry["values"]),
                        "verdict": verdict(entry["most"], value)})
        return out


def verdict(most, value):
    if most is None:
        return ""
    return f"{'met' if value <= most else 'MISSED'} (≤ {most})"


def number(value):
    if value == 0:
        return "0"
    digits = max(0, 2 - math.floor(math.log10(abs(value))))
    return f"{value:.{min(digits, 4)}f}"


def print_table(lines):
    heads = ("what", "unit", "value", "target")
    cells = [heads]
    scene = None
    for line in lines:
        if line["scene"] != scene:
            scene = line["scene"]
            cells.append((f"**{scene}**", "", "", ""))
        cells.append((line["row"], line["unit"], number(line["value"]), line["verdict"]))
    widths = [max(len(row[column]) for row in cells) for column in range(len(heads))]
    for at, row in enumerate(cells):
        print("| " + " | ".join(cell.ljust(width) for cell, width in zip(row, widths)) + " |")
        if at == 0:
            print("|" + "|".join("-" * (width + 2) for width in widths) + "|")
