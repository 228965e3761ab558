#!/usr/bin/env python3
"""kubernetes-schemas.py OPENAPI...: adds the fields of Kubernetes' stable kinds to assets/kubernetes-versions.json.

OPENAPI is the output of `kubectl get --raw /openapi/v2`. Fields that a release has dropped stay, for older clusters.
"""

import json
import re
import sys
from pathlib import Path
from typing import Any

TABLE = Path(__file__).parent.parent / "assets/kubernetes-versions.json"
# These have JSON forms of their own.
CUSTOM = {"Quantity": "quantity", "IntOrString": "scalar", "JSONSchemaProps": "any"}

Schema = dict[str, Any]
Table = dict[str, dict[str, str]]


def add_release(definitions: dict[str, Schema], table: Table) -> None:
    def type_of(schema: Schema) -> str:
        if "$ref" in schema:
            return add(schema["$ref"].rpartition("/")[2])
        if "items" in schema:
            return "[]" + type_of(schema["items"])
        if schema.get("additionalProperties"):
            return "{}" + type_of(schema["additionalProperties"])
        kind = schema.get("type", "object")
        name: str = kind[0] if isinstance(kind, list) else kind
        return "any" if name == "object" else name

    def add(reference: str) -> str:
        schema, (group, version, short) = definitions[reference], reference.split(".")[-3:]
        if short in CUSTOM or "properties" not in schema:
            return CUSTOM.get(short) or type_of(schema)
        name = short if group in ("core", "meta") else f"{group}.{version}.{short}"
        for kind in schema.get("x-kubernetes-group-version-kind", []) if group != "meta" else []:
            name = "{group}/{version}/{kind}".format(**kind).lstrip("/")
        fields = table.setdefault(name, {})
        for field, value in schema["properties"].items():
            before, new = fields.get(field), "any" if field == "status" else type_of(value)
            if before in table and new in table:  # The type was renamed.
                table[new] = table[before] | table[new]
            fields[field] = new
        return name

    for reference, schema in definitions.items():
        is_stable = re.fullmatch(r"io\.k8s\.(api|apiextensions-apiserver|kube-aggregator)\..*\.v\d+\.\w+", reference)
        metadata = schema.get("properties", {}).get("metadata", {}).get("$ref", "")
        if is_stable and "x-kubernetes-group-version-kind" in schema and metadata.endswith("ObjectMeta"):
            add(reference)


def main(paths: list[str]) -> None:
    versions = json.loads(TABLE.read_text())
    rows = [line.split() for line in versions["schemas"]]
    table = {name: dict(field.split(":") for field in fields) for name, *fields in rows}
    for path in paths:
        document = json.loads(Path(path).read_text())
        add_release(document.get("definitions") or document["$defs"], table)
    lines = (" ".join([name, *(f"{k}:{v}" for k, v in sorted(table[name].items()))]) for name in sorted(table))
    versions["schemas"] = list(lines)
    TABLE.write_text(json.dumps(versions, indent=2) + "\n")


if __name__ == "__main__":
    main(sys.argv[1:])
