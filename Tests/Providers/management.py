"""A management cluster on kube-test.sh's API server, with the providers' controllers as processes."""

import base64
import json
import os
import re
import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import TypeVar

from objects import Object, load, run

Result = TypeVar("Result")
WORK = Path(os.environ["KUBE_TEST_WORK"])
KUBECONFIG = os.environ["EASEL_TEST_KUBECONFIG"]
CERTIFICATE, KEY = WORK / "tls.crt", WORK / "tls.key"
# A process needs none of a provider's other objects.
INSTALLED_KINDS = ("Namespace", "CustomResourceDefinition", "WebhookConfiguration", "ConfigMap")


def kubectl(*arguments: str, stdin: str = "") -> str:
    return run("kubectl", "--kubeconfig", KUBECONFIG, "--cache-dir", WORK / "cache", *arguments, stdin=stdin)


def apply(objects: list[Object], *options: str) -> None:
    kubectl("apply", "--server-side", "--force-conflicts", "-f-", *options, stdin="\n".join(map(json.dumps, objects)))


def expect_denial(bad: Object) -> None:
    try:
        apply([bad])
    except RuntimeError as error:
        # kubectl prints only the causes of an invalid object, without the webhook's name.
        metrics = kubectl("get", "--raw", "/metrics")
        denial = rf'webhook_rejection_count{{error_type="no_error",name="[^"]*{bad["kind"].lower()}\.'
        assert re.search(denial, metrics), error
    else:
        raise AssertionError(f"a bad {bad['kind']} was accepted")


def get(kinds: str) -> list[Object]:
    return list(json.loads(kubectl("get", kinds, "-ojson"))["items"])


def wait_for(what: str, poll: Callable[[], Result | None]) -> Result:
    deadline = time.monotonic() + 600
    while not (result := poll()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"waiting for {what}")
        time.sleep(1)
    return result


def create_certificate(hosts: list[str]) -> None:
    """Creates the certificate of webhooks and stand-ins, and points its names to loopback in this mount namespace."""
    names = ",DNS:".join(["subjectAltName=IP:127.0.0.1", *hosts])
    request = f"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=stand-in -addext {names}"
    run(*request.split(), "-keyout", KEY, "-out", CERTIFICATE)
    (WORK / "hosts").write_text(f"127.0.0.1 localhost {' '.join(hosts)}\n")
    run("mount", "--bind", WORK / "hosts", "/etc/hosts")


def install(objects: list[Object]) -> None:
    """Applies the objects, and waits until the kinds that they define are served."""
    apply(objects)
    names = {each["metadata"]["name"] for each in objects if each["kind"] == "CustomResourceDefinition"}
    wait_for(f"the definitions {names}", lambda: names <= set(kubectl("api-resources", "-oname").split()))


def define(api_version: str, kind: str) -> None:
    """Defines a kind of an operator that does not run here, without a schema."""
    group, version = api_version.split("/")
    plural = kind.lower() + "s"
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    versions = [{"name": version, "served": True, "storage": True, "schema": schema}]
    spec = {"group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": plural}, "versions": versions}
    head = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}
    install([head | {"metadata": {"name": f"{plural}.{group}"}, "spec": spec}])


def start(folder: Path, port: int, variables: dict[str, str]) -> None:
    """Starts a provider with its webhooks on this port. It ends with the test's process namespace."""
    objects = load(folder / "components.yaml", variables)
    for each in objects:
        conversion = each.get("spec", {}).get("conversion", {}).get("webhook")
        for webhook in [conversion] if conversion else each.get("webhooks", []):
            webhook["clientConfig"] = {
                "url": f"https://127.0.0.1:{port}{webhook['clientConfig']['service']['path']}",
                "caBundle": base64.b64encode(CERTIFICATE.read_bytes()).decode(),
            }
    install([each for each in objects if each["kind"].endswith(INSTALLED_KINDS)])
    (deployment,) = (each for each in objects if each["kind"] == "Deployment")
    health = f"127.0.0.1:{port + 100}"
    command = [folder / "manager", *deployment["spec"]["template"]["spec"]["containers"][0]["args"]]
    command += [f"--webhook-port={port}", f"--webhook-cert-dir={WORK}", f"--health-addr={health}"]
    command += ["--leader-elect=false", "--diagnostics-address=0"]
    environment = variables | {"KUBECONFIG": KUBECONFIG, "POD_NAMESPACE": deployment["metadata"]["namespace"]}
    with (WORK / f"{folder.name}.controller.log").open("w") as log:
        process = subprocess.Popen(command, env=environment, stdout=log, stderr=log)

    def listens() -> str:
        assert process.poll() is None, f"{folder.name} has exited"
        return run("ss", "-Hltn", f"sport = {port}")

    wait_for(f"the webhooks of {folder.name}", listens)
