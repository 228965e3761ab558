"""Checks the real scenarios, without playing them."""

import random
import re
import tempfile
import unittest
from pathlib import Path

from catalog import Catalog
from expectations import Program, problems
from report import PAGE, Report
from results import COMMITTED, Results

CHECKOUT = Path(__file__).resolve().parents[2]


class CatalogTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.catalog = Catalog(CHECKOUT)
        benchmarks = [cls.catalog.read(path) for path in CHECKOUT.glob("Tests/Benchmarks/*.sh")]
        cls.everything = cls.catalog.scenarios + cls.catalog.states + benchmarks

    def test_scenarios_expect_only_what_easel_has_and_drop_no_check(self):
        self.assertEqual("\n".join(problems(self.everything, Program(CHECKOUT))), "")

    def test_a_renamed_menu_item_option_verb_or_finding_is_found(self):
        program = Program(CHECKOUT)
        program.texts = program.texts.replace("From a backup on a stick", "From a copy").replace('"DataLost"', "")
        program.options["repair cluster"].remove("--force")
        del program.options["host reboot"]
        found = "\n".join(problems(self.everything, program))
        for text in ('"From a backup on a stick"', "no option --force", "`host reboot`", "no finding DataLost"):
            self.assertIn(text, found)

    def test_a_check_whose_failure_would_be_ignored_is_found(self):
        lines = {
            "! a": True,
            "a && b": True,
            "for x in 1; do a && b; done": True,
            "f() { a && b; c; }; f": True,
            "if a; then b; else ! c; fi": True,
            "f() { a && b || return 1; ! c; }; f": False,
            "if a && ! b; then c; fi": False,
        }
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder, "Tests/Scenarios/states/one.sh").resolve()
            path.parent.mkdir(parents=True)
            for line, is_dropped in lines.items():
                path.write_text(f"#!/bin/bash\n# A state.\n# deadline: 1\n{line}\n")
                self.assertEqual(bool(problems(Catalog(Path(folder)).states, PROGRAM)), is_dropped, line)

    def test_a_phrase_is_looked_up_whatever_data_surrounds_it(self):
        generator = random.Random(1)
        data = ["lab1", "kube-proxy", "/etc/hosts", "ca.key", "(any words)", "\0", ".*", "[0-9]+", r"\(", "+", "Enter"]
        for _ in range(300):
            before, after = (" ".join(generator.choices(data, k=generator.randint(0, 3))) for _ in range(2))
            for phrase, unknown in [("has no known problem", 0), ("has no known trouble", 1)]:
                pattern = f"{before} {phrase} {after} "
                self.assertEqual(len(list(PROGRAM.unknown_phrases(pattern))), unknown, pattern)

    def test_deadlines_are_at_most_20_minutes_on_hosts_and_60_elsewhere(self):
        for each in self.catalog.scenarios:
            is_on_hosts = each.state is not None and "vm_start" not in each.script.definitions
            self.assertLessEqual(each.deadline_seconds, 60 * (20 if is_on_hosts else 60), each.name)

    def test_every_state_and_step_is_used(self):
        states = {state for each in self.catalog.scenarios for state in each.lineage}
        self.assertEqual([state.name for state in self.catalog.states if state not in states], [])
        reached = {
            statement for each in self.everything for statement in each.script.reachable(["show_logs"]) + each.code
        }
        defined = {one for each in self.everything for many in each.script.definitions.values() for one in many}
        unused = [one.defined_name for one in defined - reached if "Scenarios" in one.path.parts]
        self.assertEqual(unused, [])

    def test_a_scenario_depends_on_no_document_and_on_no_other_scenario(self):
        scripts = {each.path for each in self.everything}
        for each in self.catalog.scenarios:
            for file in each.files:
                self.assertIn(
                    file.relative_to(CHECKOUT).parts[0], ("Tests", "assets", "examples", "packaging"), each.name
                )
                self.assertNotIn(file, scripts, each.name)

    def test_every_group_has_a_make_target(self):
        text = (CHECKOUT / "Tests/Scenarios/scenarios.mk").read_text()
        targets = set(" ".join(re.findall(r"^GROUPS [:+]= (.*)", text, re.MULTILINE)).split())
        # These have targets of their own, and CI runs the last two directly.
        others = {"controller", "provider", "selftest", "moves", "fleet-soak", "kube", "box-scripts"}
        self.assertEqual({each.group for each in self.catalog.scenarios}, targets | others)

    def test_the_page_of_results_is_up_to_date(self):
        names = {each.name for each in self.everything}
        self.assertEqual(set(Results(CHECKOUT / COMMITTED).read()) - names, set())
        self.assertTrue((CHECKOUT / PAGE).read_text() == Report(self.catalog).text(), "run: make tested")


PROGRAM = Program(CHECKOUT)
