"""The lab hosts that an environment's stand-in hands out."""
import os
import subprocess
from pathlib import Path

HOSTS = [f"lab{number}" for number in range(2, 10)]
IMAGES = {f"kube-{folder.name}": str(folder) for folder in Path(os.environ.get("LAB_MACHINE", "")).glob("v1.*")}


def address(host: str) -> str:
    return f"10.79.0.2{host[3:]}"


def run(*arguments: str, user_data: bytes = b"") -> None:
    print(*arguments, flush=True)
    subprocess.run([str(Path(__file__).with_name("machine.sh")), *arguments], input=user_data, check=True)


def deploy(host: str, image: str, name: str, user_data: bytes) -> None:
    run("deploy", host, IMAGES[image], name, user_data=user_data)


def release(host: str) -> None:
    run("release", host)
