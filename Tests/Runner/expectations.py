"""Finds what a scenario expects of Easel and Easel no longer has, and checks whose result a scenario drops.

The comment above a step's function names its parameters. Three names have a meaning here:

- PATTERN is a regular expression for a text of Easel's. Its phrases must occur in the sources. Parentheses, variables,
  the key Enter, and words with a digit or a sign such as `-` separate phrases, and are not looked up.
- CAUSES are names of findings.
- WORD... is a command line of Easel's, whose verbs and options must be in docs/reference/cli.md.
"""

import re
from collections.abc import Iterator
from pathlib import Path

from catalog import Scenario
from shell import UNKNOWN, Node, Statement, text_of, walk

# shfmt's number for the operator &&.
AND = 10


class Program:
    """Easel's texts and commands."""

    def __init__(self, checkout: Path) -> None:
        files = [*checkout.glob("Sources/**/*.swift"), *checkout.glob("assets/appliance/**/*.sh")]
        code = "\n".join(file.read_text() for file in files)
        self.texts = re.sub(r"^\s*(//|# ).*$", "", code, flags=re.MULTILINE).replace('\\"', '"')
        reference = (checkout / "docs/reference/cli.md").read_text()
        sections = re.split(r"^#+ easel ?(.*)\n", reference, flags=re.MULTILINE)[1:]
        self.options = {
            command: set(re.findall(r"(?:^  |, |^      )(--?[a-z][a-z-]*)", help, re.MULTILINE))
            for command, help in zip(sections[::2], sections[1::2], strict=True)
        }

    def unknown_phrases(self, pattern: str) -> Iterator[str]:
        plain = re.sub(r"\\.|\[[^]]*\]|\{[0-9,]*\}|.\?", UNKNOWN, pattern)
        while (stripped := re.sub(r"\([^()]*\)", UNKNOWN, plain)) != plain:
            plain = stripped
        for phrase in re.split(rf"\.\*|Enter |[{UNKNOWN}|^$+*]|[\w.:/@=-]*(?:\d|[/@=-]|\.\w)[\w.:/@=-]*", plain):
            phrase = phrase.strip(" ,;:.>")
            if (" " in phrase or phrase[:1].isupper()) and phrase not in self.texts:
                yield f'Easel has no text "{phrase}"'

    def unknown_causes(self, causes: str) -> Iterator[str]:
        for cause in causes.replace(UNKNOWN, " ").split():
            if not re.search(f'"(Easel)?{cause}"', self.texts):
                yield f"Easel has no finding {cause}"

    def unknown_words(self, words: list[str]) -> Iterator[str]:
        while words[:1] in (["--state"], ["--site"], ["--fleet"]):
            words = words[2:]
        command = ""
        for word in words:
            has_verbs = any(other.startswith(f"{command} ".lstrip()) and other != command for other in self.options)
            if not has_verbs or word.startswith("-"):
                break
            if f"{command} {word}".strip() not in self.options:
                # The manual leaves out the verbs that only a box runs.
                if UNKNOWN not in word and (command or f'name: "{word}"' not in self.texts):
                    yield f"Easel has no command `{f'{command} {word}'.strip()}`"
                return
            command = f"{command} {word}".strip()
        for word in words:
            option = word.split("=")[0]
            if re.fullmatch(r"--?[a-z][a-z-]*", option) and option not in self.options[command] | self.options[""]:
                yield f"`easel {command}` has no option {option}"


def problems_of_call(words: list[Node], scenario: Scenario, program: Program) -> Iterator[str]:
    """A step may stand anywhere in a command, as after `eventually`."""
    texts = [text_of(word) for word in words]
    for index, word in enumerate(words):
        parts = word["Parts"]
        definitions = scenario.script.definitions.get(texts[index], []) if parts[0]["Type"] == "Lit" else []
        usage = definitions[-1].usage if definitions else ""
        if [node.get("Value", node.get("Type")) for node in walk(parts)] == ["DblQuoted", "ParamExp", "EASEL"]:
            usage = "easel WORD..." if index + 1 < len(words) else ""
        for position, parameter in enumerate(usage.split(":")[0].split()[1:], index + 1):
            if parameter == "WORD...":
                verbs = re.search(r"follow `easel ([a-z ]+)`", usage)
                yield from program.unknown_words((verbs[1].split() if verbs else []) + texts[position:])
                return
            if position < len(texts) and parameter.strip("[]") == "PATTERN":
                yield from program.unknown_phrases(texts[position])
            if position < len(texts) and parameter == "CAUSES":
                yield from program.unknown_causes(texts[position])


def dropped_checks(statements: list[Node], is_returned: bool) -> Iterator[Node]:
    """`set -e` ignores `! a`, and the left side of `a && b`. They count only as the result of a function."""
    for statement in statements:
        command = statement.get("Cmd", {})
        is_result = is_returned and statement is statements[-1]
        is_unchecked = statement.get("Negated") or (command.get("Type"), command.get("Op")) == ("BinaryCmd", AND)
        if is_unchecked and not is_result and not statement.get("Background"):
            yield statement
        if command.get("Type") == "FuncDecl":
            yield from dropped_checks([command["Body"]], True)
        yield from dropped_checks(command.get("Stmts", []), is_result)
        yield from dropped_checks(command.get("Do", []), False)
        for item in command.get("Items", []):
            yield from dropped_checks(item.get("Stmts", []), is_result)
        while "Then" in command:
            yield from dropped_checks(command["Then"], is_result)
            command = command.get("Else", {})


def problems(scenarios: list[Scenario], program: Program) -> list[str]:
    found: set[tuple[Path, int, str]] = set()
    checked: set[Statement] = set()
    for scenario in scenarios:
        for statement in set(scenario.code) - checked:
            checked.add(statement)
            path = statement.path.relative_to(scenario.checkout)
            for call in walk(statement.node):
                if call.get("Type") == "CallExpr":
                    messages = problems_of_call(call.get("Args", []), scenario, program)
                    found |= {(path, call["Line"], message) for message in messages}
            if path.parent != Path("Tests/Lab"):
                message = "a failure here would not end the scenario; use `not`, or a line for each command"
                found |= {(path, node["Line"], message) for node in dropped_checks([statement.node], False)}
    return [f"{path}:{line}: {message}" for path, line, message in sorted(found)]
