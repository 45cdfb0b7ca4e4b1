"""Each block that may be a manifest is returned, excluded with a reason, or reported as an error."""
import unittest

from blocks import Object, read_pages

WHOLE = "apiVersion: scalableapp.dev/v1alpha1\nkind: ScalableApp\nspec: {cache: {}}\n"
WEB = {"web": {"image": "shop:1"}}


class Blocks(unittest.TestCase):
    def specs(self, text: str) -> list[Object]:
        found = read_pages({"a.md": text})
        self.assertEqual(found.errors, [])
        return [manifest["spec"] for _, manifest in found.manifests]

    def test_whole_manifests_get_nothing_added(self) -> None:
        page = f"```yaml\n{WHOLE}---\n{WHOLE}```\n\n~~~console\n$ cat <<'END' >shop.yaml\n{WHOLE}END\n~~~\n```sh\nls\n```\n"
        self.assertEqual(self.specs(page), [{"cache": {}}] * 3)

    def test_a_fragment_keeps_its_unknown_fields(self) -> None:
        for fragment in ("spec: {typo: 1}", "  typo: 1"):
            self.assertEqual(self.specs(f"1. Apply:\n   ```yaml\n   {fragment}\n   ```\n"), [{**WEB, "typo": 1}])

    def test_a_context_applies_to_one_block_and_overrides_nothing(self) -> None:
        page = "<!-- context: under: a.b, with: {a: {b: {c: 0, d: 2}}} -->\n" + "```yaml\nc: 1\n```\n" * 2
        self.assertEqual(self.specs(page), [{**WEB, "a": {"b": {"c": 1, "d": 2}}}, {**WEB, "c": 1}])

    def test_an_excluded_block_is_listed_with_its_reason(self) -> None:
        found = read_pages({"a.md": "<!-- not a manifest: a workflow -->\n```yaml\n- run: ls\n```\n"})
        self.assertEqual((found.manifests, found.excluded, found.errors), ([], ["a.md:2: a workflow"], []))

    def test_a_block_that_cannot_be_tested_is_an_error(self) -> None:
        for page in ("```yaml\nweb: {\n```\n", "```yaml\n- web\n```\n", "```yaml\n```\n", "```yaml\nweb: {}\n", f"```\n{WHOLE}```\n",
                     "    spec: {}\n", "> ```yaml\n> web: {}\n> ```\n", "<!-- context: below: web -->\n```yaml\nport: 80\n```\n",
                     "<!-- context: under: web -->\n\n```yaml\nport: 80\n```\n"):
            with self.subTest(page):
                self.assertEqual(len(read_pages({"a.md": page}).errors), 1)


if __name__ == "__main__":
    unittest.main()
