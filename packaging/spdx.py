#!/usr/bin/python3 -B
"""spdx.py VERSION MACHINE PART=RECORD...: prints the SPDX 2.3 document of one architecture's packages.

Each part of the packages comes with its record from libraries.py. The document's date is SOURCE_DATE_EPOCH.
"""

import json
import os
import re
import sys
import time
import uuid
from pathlib import Path

from libraries import Library, read_record

Element = dict[str, object]


def package(identifier: str, name: str, version: str, licence: str) -> Element:
    return {
        "SPDXID": identifier,
        "name": name,
        "versionInfo": version,
        "downloadLocation": "NOASSERTION",
        "filesAnalyzed": False,
        "licenseDeclared": licence,
        "licenseConcluded": "NOASSERTION",
        "copyrightText": "NOASSERTION",
    }


def identifier_of(*words: str) -> str:
    return "SPDXRef-" + re.sub(r"[^A-Za-z0-9.]+", "-", " ".join(words)).strip("-")


def library_package(library: Library) -> Element:
    identifier = identifier_of(library.name, library.purl.removeprefix("pkg:deb/debian/") or library.version)
    element = package(identifier, library.name, library.version, library.licence)
    element |= {"primaryPackagePurpose": "LIBRARY", "sourceInfo": library.origin}
    if library.purl:
        reference = {"referenceCategory": "PACKAGE-MANAGER", "referenceType": "purl", "referenceLocator": library.purl}
        element |= {"supplier": "Organization: Debian", "externalRefs": [reference]}
    return element


def document(version: str, machine: str, parts: dict[str, list[Library]], seconds: int) -> Element:
    top = identifier_of("easel")
    packages = {top: package(top, "easel", version, "Apache-2.0") | {"primaryPackagePurpose": "APPLICATION"}}
    relationships = [("SPDXRef-DOCUMENT", "DESCRIBES", top)]
    texts: dict[str, str] = {}
    for name, libraries in parts.items():
        part = identifier_of("part", name)
        is_program = all(library.is_static for library in libraries)
        packages[part] = package(part, name, version, "Apache-2.0" if is_program else "NOASSERTION")
        relationships.append((top, "CONTAINS", part))
        for library in libraries:
            element = library_package(library)
            identifier = str(element["SPDXID"])
            packages[identifier] = element
            relationships.append((part, "STATIC_LINK" if library.is_static else "CONTAINS", identifier))
            for reference in re.findall(r"LicenseRef-\S+", library.licence):
                texts.setdefault(reference, library.copyright)
    body: Element = {
        "spdxVersion": "SPDX-2.3",
        "dataLicense": "CC0-1.0",
        "SPDXID": "SPDXRef-DOCUMENT",
        "name": f"easel-{version}-{machine}",
        "creationInfo": {
            "created": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(seconds)),
            "creators": [f"Tool: easel-packaging-{version}"],
        },
        "packages": list(packages.values()),
        "relationships": [
            {"spdxElementId": subject, "relationshipType": kind, "relatedSpdxElement": other}
            for subject, kind, other in relationships
        ],
        "hasExtractedLicensingInfos": [
            {"licenseId": reference, "name": "Debian's copyright file", "extractedText": text}
            for reference, text in sorted(texts.items())
        ],
    }
    # Unique to the content, and the same in every build of it.
    return body | {"documentNamespace": uuid.uuid5(uuid.NAMESPACE_URL, json.dumps(body)).urn}


def main(version: str, machine: str, *pairs: str) -> None:
    parts = {name: read_record(Path(record)) for name, record in (pair.split("=", 1) for pair in pairs)}
    print(json.dumps(document(version, machine, parts, int(os.environ["SOURCE_DATE_EPOCH"])), indent=2))


if __name__ == "__main__":
    main(*sys.argv[1:])
