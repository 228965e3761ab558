"""Reads shell scripts with shfmt, to find the code that a scenario can reach."""

import json
import re
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cache, cached_property
from pathlib import Path
from typing import Any

Node = dict[str, Any]
# Stands in a word's text for what only the shell can expand.
UNKNOWN = "\0"
# The variables with which scenarios name files, and their folders in the checkout.
FOLDERS = {"STEPS": "Tests/Scenarios/steps", "LAB_DIR": "Tests/Lab", "LAB_CHECKOUT": "."}


@dataclass(frozen=True, eq=False)
class Statement:
    """At the top level of a file."""

    path: Path
    node: Node

    @cached_property
    def defined_name(self) -> str | None:
        """Of a function, or of a variable that is set without running a command."""
        command = self.node.get("Cmd", {})
        if command.get("Type") == "FuncDecl":
            return str(command["Name"]["Value"])
        is_plain = all(node.get("Type") != "CmdSubst" for node in walk(command))
        if is_plain and "Args" not in command and len(command.get("Assigns", [])) == 1:
            return str(command["Assigns"][0]["Name"]["Value"])
        return None

    @property
    def usage(self) -> str:
        """The comment that begins with its name, or nothing."""
        comments = (str(comment.get("Text", "")).strip() for comment in self.node.get("Comments", []))
        return next((line for line in comments if line.startswith(f"{self.defined_name} ")), "")


@dataclass
class Script:
    """Files as a shell has them after it has sourced them in order."""

    checkout: Path
    commands: list[Statement] = field(default_factory=list)
    definitions: dict[str, list[Statement]] = field(default_factory=dict)

    def load(self, path: Path) -> None:
        for statement in parse(path):
            words = statement.node.get("Cmd", {}).get("Args", [])
            if name := statement.defined_name:
                self.definitions.setdefault(name, []).append(statement)
            elif len(words) == 2 and text_of(words[0]) == ".":
                for sourced in files_in(statement):
                    self.load((self.checkout / sourced).resolve())
            else:
                self.commands.append(statement)

    def reachable(self, roots: list[str]) -> list[Statement]:
        """The commands, and each definition whose name occurs in them or in another such definition."""
        found = list(self.commands)
        names = list(roots) + [name for statement in found for name in names_in(statement)]
        seen: set[str] = set()
        for name in names:
            if name not in seen:
                seen.add(name)
                for statement in self.definitions.get(name, []):
                    found.append(statement)
                    names += names_in(statement)
        return found


def parse(path: Path) -> list[Statement]:
    return parse_text(path, path.read_text())


@cache
def parse_text(path: Path, text: str) -> list[Statement]:
    result = subprocess.run(["shfmt", "-ln=bash", "--to-json"], input=text, capture_output=True, text=True, check=False)
    if result.returncode != 0:
        raise SyntaxError(f"{path}: {result.stderr.strip()}")
    return [Statement(path, node) for node in json.loads(result.stdout, object_hook=keep_line).get("Stmts", [])]


def keep_line(node: Node) -> Node:
    """Of all positions, keeps the line where a node begins."""
    if "Offset" in node:
        return node
    kept = {key: value for key, value in node.items() if not (isinstance(value, dict) and "Offset" in value)}
    return kept | ({"Line": node["Pos"]["Line"]} if "Pos" in node else {})


def walk(value: object) -> Iterator[Node]:
    """All nodes below one, without comments."""
    if isinstance(value, list):
        for item in value:
            yield from walk(item)
    elif isinstance(value, dict):
        yield value
        for key, item in value.items():
            if key not in ("Comments", "Last"):
                yield from walk(item)


def text_of(word: Node) -> str:
    """Without its quotes."""
    if word.get("Type") in ("Lit", "SglQuoted"):
        return str(word.get("Value", ""))
    if word.get("Type") in (None, "DblQuoted"):
        return "".join(text_of(part) for part in word.get("Parts", []))
    return UNKNOWN


@cache
def names_in(statement: Statement) -> list[str]:
    values = (node["Value"] for node in walk(statement.node) if isinstance(node.get("Value"), str))
    return list(dict.fromkeys(name for value in values for name in re.findall(r"\w+", value)))


@cache
def files_in(statement: Statement) -> list[str]:
    """The paths in the checkout that words such as "$STEPS/site.sh" name."""
    found = []
    for word in walk(statement.node):
        is_word = "Parts" in word and "Type" not in word
        if is_word and (match := re.fullmatch(f"{UNKNOWN}/([^{UNKNOWN}]+)", text_of(word))):
            variable = next((node["Param"]["Value"] for node in walk(word) if "Param" in node), None)
            found += [f"{FOLDERS[variable]}/{match[1]}"] if variable in FOLDERS else []
    return found


@cache
def code_of(statement: Statement) -> str:
    """The same whatever its comments and its layout are."""

    def strip(value: object) -> object:
        if isinstance(value, dict):
            return {key: strip(item) for key, item in value.items() if key not in ("Comments", "Last", "Line")}
        return [strip(item) for item in value] if isinstance(value, list) else value

    return json.dumps(strip(statement.node), sort_keys=True)
