"""Finds what the manual says and Easel does not have. It needs no built program.

- Links: a relative link and its anchor exist, as does each page that the program names. The index links every page.
- Commands: `easel ...` has verbs, in either order, and options of docs/reference/cli.md. `make TARGET` exists.
- Keys: a key is followed by words of its row in docs/reference/keys.md, as in: press `u` (upgrade). A code span of one
  letter is always taken for a key of the console, so any other letter is written in double quotes.
- Items: the quoted text after "choose" is a text of the program.
- Length: the README and the guides stay within their numbers of words.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from expectations import Program
from shell import UNKNOWN

INDEX = "docs/README.md"
WRITTEN = ("README.md", "CONTRIBUTING.md", "SECURITY.md", "examples/**/README.md", "docs/**/*.md")
# Only the links of these are checked: they are generated, or speak of earlier releases or of the tests.
LINKS_ONLY = (
    "CHANGELOG.md",
    "Tests/**/README.md",
    "docs/tested.md",
    *(f"docs/reference/{name}.md" for name in ("cli", "keys", "screens", "cluster-fields")),
)
WORD_LIMITS = {("README.md",): 900, ("docs/start/*.md", "docs/guides/*.md"): 25_000}

BLOCK = re.compile(r"^ *```.*\n((?s:.*?))^ *```$", re.MULTILINE)
SPAN = re.compile(r"`([^`]+)`")
# A command starts a line, or follows a prompt, an operator of the shell, sudo, or variables.
COMMAND = re.compile(
    r"(?:^|[|;&(]) *(?:\$ )?(?:sudo (?:-u \S+ )?)?(?:[A-Z_]+=\S+ )*(?:\S*bin/)?(easel|make) ((?:[^|;&<>()\n])*)",
    re.MULTILINE,
)


def blank(match: re.Match[str]) -> str:
    """Hides a match, and keeps the positions of all else."""
    return re.sub(r".", " ", match[0])


def words_of(text: str) -> list[str]:
    return re.findall(r"[a-z]+", text.lower())


@dataclass(frozen=True)
class Page:
    name: str
    text: str

    def at(self, position: int) -> str:
        line = self.text.count("\n", 0, position) + 1
        return f"{self.name}:{line}"

    @cached_property
    def prose(self) -> str:
        return BLOCK.sub(blank, self.text)

    @cached_property
    def anchors(self) -> set[str]:
        """The anchors that GitHub and Gitea give the headings. A repeated heading gets a number."""
        anchors: set[str] = set()
        for heading in re.findall(r"^#+ (.*)", self.prose, re.MULTILINE):
            plain = re.sub(r"\]\(.*?\)|[^\w -]", "", heading.strip().lower()).replace(" ", "-")
            anchor, repeats = plain, 0
            while anchor in anchors:
                repeats += 1
                anchor = f"{plain}-{repeats}"
            anchors.add(anchor)
        return anchors

    def links(self) -> Iterator[tuple[int, str]]:
        """The relative links, with their positions."""
        for link in re.finditer(r"\]\(([^)\s]+)\)", SPAN.sub(blank, self.prose)):
            if not re.match(r"[a-z]+:", link[1]):
                yield link.start(), link[1]

    def commands(self) -> Iterator[tuple[int, str, list[str]]]:
        """The position, program and arguments of each command. A quoted argument or a placeholder is UNKNOWN."""
        blocks = [(block.start(1), block[1].replace("\\\n", UNKNOWN * 2)) for block in BLOCK.finditer(self.text)]
        spans = [(span.start(1), span[1].replace("\n", " ")) for span in SPAN.finditer(self.prose)]
        for start, code in blocks + spans:
            code = re.sub(r"""(?<!\w)(?:"[^"\n]*"|'[^'\n]*')""", lambda quoted: UNKNOWN * len(quoted[0]), code)
            code = re.sub(r"(?<!\S)#.*", blank, code)
            for command in COMMAND.finditer(code):
                arguments = [word.strip("[]") for word in command[2].split()]
                known = [word if re.match(r"[a-z-]", word) else UNKNOWN for word in arguments]
                yield start + command.start(1), command[1], known


class Manual:
    """The pages of a checkout. Each check returns its problems as "FILE:LINE: what is wrong"."""

    def __init__(self, checkout: Path) -> None:
        self.checkout = checkout.resolve()
        self.program = Program(self.checkout)
        self.pages = self.read(WRITTEN + LINKS_ONLY)
        links_only = self.read(LINKS_ONLY)
        self.written = [page for name, page in self.pages.items() if name not in links_only]

    def read(self, patterns: tuple[str, ...]) -> dict[str, Page]:
        files = {file for pattern in patterns for file in self.checkout.glob(pattern) if file.is_file()}
        names = sorted(str(file.relative_to(self.checkout)) for file in files)
        return {name: Page(name, (self.checkout / name).read_text("utf-8", "replace")) for name in names}

    def target(self, page: Page, link: str) -> Path:
        path = link.partition("#")[0]
        source = self.checkout / page.name
        return (source.parent / path).resolve() if path else source

    def exists(self, file: Path, link: str) -> bool:
        anchor = link.partition("#")[2]
        if not file.is_relative_to(self.checkout) or not file.exists():
            return False
        if not anchor or file.suffix != ".md":
            return True
        name = str(file.relative_to(self.checkout))
        return anchor in (self.pages.get(name) or Page(name, file.read_text("utf-8"))).anchors

    def broken_links(self) -> Iterator[str]:
        for page in self.pages.values():
            for position, link in page.links():
                if not self.exists(self.target(page, link), link):
                    yield f"{page.at(position)}: {link} does not exist"
        for source in self.read(("Sources/**/*", "assets/**/*", "packaging/**/*")).values():
            for named in re.finditer(r"(?<![\w/])(docs/[\w/-]+\.md)(?:#[\w-]+)?", source.text):
                if not self.exists(self.checkout / named[1], named[0]):
                    yield f"{source.at(named.start())}: {named[0]} does not exist"

    def unlisted_pages(self) -> Iterator[str]:
        index = self.pages.get(INDEX, Page(INDEX, ""))
        listed = {self.target(index, link) for _, link in index.links()}
        for name in self.pages:
            if name.startswith("docs/") and name != INDEX and self.checkout / name not in listed:
                yield f"{INDEX}:1: no link leads to {name}"

    @cached_property
    def make_targets(self) -> set[str]:
        rules = "\n".join(file.text for file in self.read(("Makefile", "Tests/*/*.mk")).values())
        targets = set(" ".join(re.findall(r"^([\w -]+):(?!=)", rules, re.MULTILINE)).split())
        for variable, suffix in re.findall(r"^\$\((\w+):%=%([\w-]+)\):", rules, re.MULTILINE):
            stems = " ".join(re.findall(rf"^{variable} *[:+]= *(.*)", rules, re.MULTILINE))
            targets |= {stem + suffix for stem in stems.split()}
        return targets

    def unknown_commands(self) -> Iterator[str]:
        for page in self.written:
            for position, program, words in page.commands():
                if program == "easel":
                    swapped = [*reversed(words[:2]), *words[2:]]
                    is_swapped = " ".join(swapped[:2]) in self.program.options
                    problems = list(self.program.unknown_words(swapped if is_swapped else words))
                else:
                    targets = [word for word in words if re.fullmatch(r"[a-z][a-z0-9-]*", word)]
                    problems = [f"make has no target {word}" for word in targets if word not in self.make_targets]
                yield from (f"{page.at(position)}: {problem}" for problem in problems)

    @cached_property
    def bindings(self) -> dict[str, list[list[str]]]:
        """For each key, the words in the description and the action name of each of its bindings."""
        bindings: dict[str, list[list[str]]] = {}
        for keys, meaning in re.findall(r"^\| (`.*?`) \| (.*)", self.pages["docs/reference/keys.md"].text, re.M):
            for key in SPAN.findall(keys):
                bindings.setdefault(key, []).append(words_of(meaning))
        return bindings

    def wrong_keys(self) -> Iterator[str]:
        for page in self.written:
            for span in re.finditer(r"`([^`]+)`(?:\s+\(([^()`]+)\))?", page.prose):
                key, words = span[1], words_of(span[2] or "")
                meanings = self.bindings.get(key, [])
                is_letter = re.fullmatch(r"[A-Za-z]", key) is not None
                if is_letter and not words:
                    yield f"{page.at(span.start())}: `{key}` needs a word of its action, as in `u` (upgrade)"
                elif words and (is_letter or meanings) and not any(set(words) <= set(row) for row in meanings):
                    yield f"{page.at(span.start())}: keys.md has no key `{key}` with the words ({' '.join(words)})"

    def unknown_items(self) -> Iterator[str]:
        texts = self.program.texts + "".join(file.text for file in self.read(("assets/easel.pot",)).values())
        for page in self.written:
            for choice in re.finditer(r'\b[Cc]hooses?\s+"([^"]+)"', page.prose):
                item = " ".join(choice[1].split())
                if item not in texts:
                    yield f'{page.at(choice.start())}: Easel has no text "{item}"'

    def excess_words(self) -> Iterator[str]:
        for patterns, limit in WORD_LIMITS.items():
            counts = {name: len(page.text.split()) for name, page in self.read(patterns).items()}
            total = sum(counts.values())
            if total > limit:
                longest = max(counts, key=counts.__getitem__)
                yield f"{longest}:1: {total} words in {' and '.join(patterns)}; the limit is {limit}"
