"""Checks the manual by the rules of manual.py, and each rule on a small checkout with a fault."""

import tempfile
import unittest
from collections.abc import Iterator
from pathlib import Path

from manual import Manual

CHECKOUT = Path(__file__).resolve().parents[2]
FILES = {
    "Makefile": "GROUPS := lab\nGROUPS += fleet\nbuild: packages\n$(GROUPS:%=%-test): %-test: build\n",
    "Sources/Menu.swift": 'let title = "Back up the site"\n',
    "docs/README.md": "[commands](reference/cli.md), [keys](reference/keys.md)\n",
    "docs/reference/cli.md": "## easel\n      --state DIR\n### easel scale\n### easel scale cluster\n      --wait\n",
    "docs/reference/keys.md": "| `u` | Upgrade Kubernetes | `cluster.upgrade` |\n| `+` | Grow it | `cluster.scale` |\n",
}


class ManualTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.manual = Manual(CHECKOUT)

    def expect_none(self, problems: Iterator[str]) -> None:
        if found := list(problems):
            self.fail("\n" + "\n".join(found))

    def test_links_lead_somewhere(self) -> None:
        self.expect_none(self.manual.broken_links())

    def test_the_index_lists_every_page(self) -> None:
        self.expect_none(self.manual.unlisted_pages())

    def test_commands_exist(self) -> None:
        self.expect_none(self.manual.unknown_commands())

    def test_keys_do_what_the_pages_say(self) -> None:
        self.expect_none(self.manual.wrong_keys())

    def test_items_to_choose_exist(self) -> None:
        self.expect_none(self.manual.unknown_items())

    def test_the_readme_and_the_guides_are_short(self) -> None:
        self.expect_none(self.manual.excess_words())


class RuleTests(unittest.TestCase):
    def manual(self, readme: str, files: dict[str, str] | None = None) -> Manual:
        root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in (FILES | {"README.md": readme} | (files or {})).items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text)
        return Manual(root)

    def test_a_missing_file_or_anchor_is_found(self) -> None:
        manual = self.manual(
            "# A box's `disk`\n[a](#a-boxs-disk) [b](docs/reference/cli.md#easel-scale) [c](https://example.com)\n"
            "[d](docs/gone.md) `[e](code)`\n```\n# comment\n```\n[f](#comment)\n",
            {"Sources/Help.swift": '\n"See docs/README.md and docs/old.md."', "CHANGELOG.md": "[g](..)"},
        )
        self.assertEqual(
            list(manual.broken_links()),
            [
                "CHANGELOG.md:1: .. does not exist",
                "README.md:3: docs/gone.md does not exist",
                "README.md:7: #comment does not exist",
                "Sources/Help.swift:2: docs/old.md does not exist",
            ],
        )

    def test_a_page_that_the_index_lacks_is_found(self) -> None:
        manual = self.manual("", {"docs/guides/new.md": ""})
        self.assertEqual(list(manual.unlisted_pages()), ["docs/README.md:1: no link leads to docs/guides/new.md"])

    def test_an_unknown_verb_option_or_target_is_found(self) -> None:
        manual = self.manual(
            '```\neasel --state DIR scale cluster "a --b" --wait | sort --stable   # easel grows --fast\n'
            "sudo easel scale cluster edge \\\n  --now\nmake build fleet-test SEED=1 && make cloud-test\n```\n"
            "`easel VERB`, `easel cluster scale --wait`, `easel scale\nhost`\n",
            {"CHANGELOG.md": "`easel grow` is gone."},
        )
        self.assertEqual(
            list(manual.unknown_commands()),
            [
                "README.md:3: `easel scale cluster` has no option --now",
                "README.md:5: make has no target cloud-test",
                "README.md:7: Easel has no command `scale host`",
            ],
        )

    def test_a_key_without_its_action_or_with_another_is_found(self) -> None:
        manual = self.manual("`u` (upgrade), `+`\n(scale), `+`, `--wait` (optional)\n`u`\n`V` (upgrade)\n`+` (upgrade)")
        self.assertEqual(
            list(manual.wrong_keys()),
            [
                "README.md:3: `u` needs a word of its action, as in `u` (upgrade)",
                "README.md:4: keys.md has no key `V` with the words (upgrade)",
                "README.md:5: keys.md has no key `+` with the words (upgrade)",
            ],
        )

    def test_an_item_that_the_program_lacks_is_found(self) -> None:
        manual = self.manual('Choose "Back up\nthe site", or choose "Save the site".')
        self.assertEqual(list(manual.unknown_items()), ['README.md:2: Easel has no text "Save the site"'])

    def test_too_many_words_are_found(self) -> None:
        guides = {"docs/start/a.md": "word " * 12_000, "docs/guides/b.md": "word " * 13_000}
        self.assertEqual(list(self.manual("word " * 900, guides).excess_words()), [])
        self.assertEqual(
            list(self.manual("word " * 901, guides | {"docs/guides/c.md": "word"}).excess_words()),
            [
                "README.md:1: 901 words in README.md; the limit is 900",
                "docs/guides/b.md:1: 25001 words in docs/start/*.md and docs/guides/*.md; the limit is 25000",
            ],
        )
