"""templates.py DIR: compares Easel's objects with DIR/ENVIRONMENT.yaml. differences.txt must list every difference."""

import re
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from objects import UNSET, VERSION, Object, Site, load, parse

NAME = "demo"
# Optional in Easel, but the templates require them.
FIELDS = {
    "azure": "identity=/subscriptions/identity",
    "maas": "resourcePool=pool tag=tag",
    "openstack": "dnsServer=192.0.2.53 zone=zone",
    "vsphere": "folder=folder thumbprint=" + ":".join(["AB"] * 32),
}


def by_role(objects: list[Object]) -> Object:
    """Names the specs by their role. Follows and removes the references, because the two sides use different names."""
    remaining = list(objects)
    roles: Object = {}

    def take(role: str, reference: Object) -> Any:
        (found,) = (
            each
            for each in objects
            if each["kind"] == reference["kind"] and reference.get("name") in (None, each["metadata"]["name"])
        )
        if found in remaining:
            remaining.remove(found)
        spec = found["spec"]["template"]["spec"] if found["kind"].endswith("Template") else found["spec"]
        metadata = {key: found["metadata"].get(key) for key in ("labels", "annotations")}
        roles[role] = spec | {"apiVersion": found["apiVersion"], "kind": found["kind"], "metadata": metadata}
        return roles[role]

    cluster = take("cluster", {"kind": "Cluster"})
    infrastructure = take("infrastructure", cluster.pop("infrastructureRef"))
    if infrastructure.get("identityRef", {}).get("kind", "").endswith("Identity"):
        take("identity", infrastructure.pop("identityRef"))
    control_plane = take("controlPlane", cluster.pop("controlPlaneRef"))
    roles["controlPlaneConfig"] = control_plane.pop("kubeadmConfigSpec")
    machine = control_plane["machineTemplate"]
    take("controlPlaneMachine", machine.get("spec", machine).pop("infrastructureRef"))
    machine = take("pool", {"kind": "MachineDeployment"})["template"]["spec"]
    take("workerMachine", machine.pop("infrastructureRef"))
    take("workerConfig", machine["bootstrap"].pop("configRef"))
    return roles | {each["kind"]: each.get("spec", "present") for each in remaining}


def leaves(path: str, value: Any) -> Iterator[tuple[str, str]]:
    """Flattens a value. Arguments get the same paths as a mapping (v1beta1) and as a list (v1beta2)."""
    if isinstance(value, dict):
        for key, item in value.items():
            yield from leaves(f"{path}.{key}".lstrip("."), item)
    elif isinstance(value, list):
        for index, item in enumerate(value):
            if path.endswith(("Args", ".env")):
                yield from leaves(f"{path}.{item['name']}", item.get("value", item.get("valueFrom")))
            elif path.endswith("Commands"):
                yield f"{path}.{re.split('[ =]', item)[0]}", item
            else:
                yield from leaves(f"{path}.{Path(item['path']).name if path.endswith('.files') else index}", item)
    elif path.endswith(".yaml.content"):
        yield from leaves(path, parse(value)[0])
    elif value is not None:
        yield path, str(value)


def differences(generated: list[Object], template: list[Object]) -> Iterator[str]:
    ours, theirs = (dict(leaves("", by_role(objects))) for objects in (generated, template))
    for path in sorted(ours | theirs):
        if path not in ours:
            yield f"- {path}"
        elif path not in theirs:
            yield f"+ {path}"
        elif not matches(theirs[path], ours[path], wildcard=UNSET):
            yield f"~ {path} = {ours[path]}"


def matches(pattern: str, text: str, wildcard: str = "*") -> bool:
    return re.fullmatch(".*".join(map(re.escape, pattern.split(wildcard))), text, re.DOTALL) is not None


def expand(pattern: str) -> list[str]:
    """Expands {a,b} as a shell does."""
    match = re.fullmatch(r"(.*?)\{([^{}]*,[^{}]*)\}(.*)", pattern)
    return [match[1] + each + rest for each in match[2].split(",") for rest in expand(match[3])] if match else [pattern]


def listed(environments: list[str]) -> dict[str, list[str]]:
    patterns: dict[str, list[str]] = {name: [] for name in environments}
    for paragraph in Path(__file__).with_name("differences.txt").read_text().split("\n\n"):
        if not paragraph.startswith("# "):
            sys.exit(f"differences.txt gives no reason for: {paragraph}")
        for line in paragraph.splitlines():
            if not line.startswith("#"):
                names, pattern = line.split(maxsplit=1)
                for name in environments if names == "all" else names.split(","):
                    patterns[name] += expand(pattern)
    return patterns


def problems(site: Site, templates: Path) -> Iterator[str]:
    for environment, patterns in listed(site.environments()).items():
        file = templates / f"{environment}.yaml"
        if not file.exists():
            yield f"no template: {file}"
            continue
        template = load(file, {"CLUSTER_NAME": NAME, "KUBERNETES_VERSION": VERSION})
        found = list(differences(site.generate(NAME, environment, FIELDS.get(environment, "")), template))
        print(f"{environment}: {len(found)} fields differ")
        for difference in found:
            if not any(matches(pattern, difference) for pattern in patterns):
                yield f"not listed: {environment} {difference}"
        for pattern in patterns:
            if not any(matches(pattern, difference) for difference in found):
                yield f"no longer occurs: {environment} {pattern}"


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        sys.exit("\n".join(problems(Site(Path(folder) / "site"), Path(sys.argv[1]))) or 0)
