"""Kubernetes objects from Easel and from the providers' files."""

import json
import os
import re
import shlex
import subprocess
from pathlib import Path
from typing import Any

import yaml  # type: ignore[import-untyped]

Object = dict[str, Any]
VERSION = "v1.34.3"
# Replaces a variable that has neither a value nor a default.
UNSET = "UNSET"
REQUIRED_FIELDS = {
    "aws": "region=eu-central-1",
    "azure": "subscriptionID=subscription tenantID=tenant clientID=client location=westeurope",
    "gcp": "project=project region=europe-west3 image=projects/project/global/images/kube-{version}",
    "maas": "endpoint=http://127.0.0.1:5240/MAAS image=custom/kube-{version}",
    "nutanix": "prismCentral=127.0.0.1 controlPlaneAddress=192.0.2.10 prismElement=PE1 subnet=vlan0 "
    "image=kube-{version}",
    "openstack": "externalNetwork=public image=kube-{version} controlPlaneFlavor=medium workerFlavor=large",
    "vsphere": "server=127.0.0.1 controlPlaneAddress=192.0.2.10 datacenter=DC0 datastore=DS0 resourcePool=pool "
    "network=network template=kube-{version}",
}


def run(*command: str | Path, stdin: str = "") -> str:
    result = subprocess.run(command, input=stdin, capture_output=True, text=True, timeout=600)
    if result.returncode:
        raise RuntimeError(f"{' '.join(map(str, command))}: {result.stderr}")
    return result.stdout


def parse(text: str) -> list[Object]:
    return [each for each in yaml.load_all(text, yaml.CSafeLoader) if each]


def load(file: Path, variables: dict[str, str]) -> list[Object]:
    """Reads a file with clusterctl's variables, whose defaults can contain further variables."""
    variable = re.compile(r"\$\{ *(\w+) *(?::?[=-]([^${}]*))?\}")
    text = file.read_text()
    while variable.search(text):
        text = variable.sub(lambda match: variables.get(match[1], UNSET if match[2] is None else match[2]), text)
    return parse(text)


class Site:
    def __init__(self, folder: Path) -> None:
        self.command = [os.environ["EASEL"], "--state", str(folder)]
        run(*self.command, "site", "init")

    def environments(self) -> list[str]:
        usage = " ".join(run(*self.command, "generate", "cluster", "--help").split())
        (names,) = re.findall(r"The environment: ([\w-]+(?:, [\w-]+)*)", usage)
        return [name for name in names.split(", ") if name != "dev"]

    def generate(self, name: str, environment: str, fields: str, version: str = VERSION, size: int = 1) -> list[Object]:
        options = f"--environment {environment} --version {version} --control-plane {size} --workers {size} -o json"
        values = dict(field.split("=", 1) for field in shlex.split(f"{REQUIRED_FIELDS[environment]} {fields}"))
        settings = [f"--set={field}={value}" for field, value in values.items()]
        return list(json.loads(run(*self.command, "generate", "cluster", name, *options.split(), *settings)))
