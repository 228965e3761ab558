#!/usr/bin/python3 -B
"""licences.py RECORD...: prints the copyright file of a package, from the records of libraries.py."""

import re
import sys
from pathlib import Path

from libraries import read_record

HERE = Path(__file__).parent
COMMON = Path("/usr/share/common-licenses")


def main(*records: str) -> None:
    users: dict[str, set[str]] = {}
    for record in records:
        for library in read_record(Path(record)):
            users.setdefault(library.copyright, set()).add(f"{library.name} {library.version}")
    sections = sorted((", ".join(sorted(names)), text) for text, names in users.items())
    # Debian's files only refer to these, and other systems do not have them.
    preface = (HERE / "copyright").read_text()
    referenced = {name for text in [preface, *users] for name in re.findall(r"common-licenses/([\w.-]*\w)", text)}
    sections += [(str(file), file.read_text()) for file in sorted(COMMON.iterdir()) if file.name in referenced]
    text = preface + (HERE.parent / "LICENSE").read_text()
    text += "".join(f"\n==== {title} ====\n\n{body}" for title, body in sections)
    sys.stdout.buffer.write(text.encode())


if __name__ == "__main__":
    main(*sys.argv[1:])
