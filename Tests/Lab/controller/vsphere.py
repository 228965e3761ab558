"""vsphere.py: gives the vCenter simulator on port 443 templates, and boots a lab host for each clone that is on."""
import base64
import contextlib
import time
from typing import Any

import machines
from pyVim.connect import SmartConnectNoSSL  # type: ignore[import-not-found]
from pyVim.task import WaitForTask  # type: ignore[import-not-found]
from pyVmomi import vim, vmodl  # type: ignore[import-not-found]

content = SmartConnectNoSSL(host="127.0.0.1", user="easel@lab", pwd="right").content
folder = content.rootFolder.childEntity[0].vmFolder
hosts: dict[Any, str] = {}


def configure(vm: Any, options: dict[str, str]) -> None:
    values = [vim.option.OptionValue(key=key, value=value) for key, value in options.items()]
    WaitForTask(vm.Reconfigure(vim.vm.ConfigSpec(extraConfig=values)))


def boot(vm: Any) -> None:
    options = {option.key: option.value for option in vm.config.extraConfig}
    # The simulator records a clone's template only in its event.
    events = content.eventManager.QueryEvents(vim.event.EventFilterSpec(eventTypeId=["VmClonedEvent"]))
    image = next(event.sourceVm.name for event in events if event.vm.vm == vm)
    hosts[vm] = host = next(host for host in machines.HOSTS if host not in hosts.values())
    machines.deploy(host, image, vm.name, base64.b64decode(options["guestinfo.userdata"]))
    # What VMware Tools report.
    configure(vm, {"SET.guest.ipAddress": machines.address(host), "SET.guest.hostName": vm.name})


models = list(folder.childEntity)
for template, name in zip(models, machines.IMAGES, strict=False):
    WaitForTask(template.Rename(name))
    template.MarkAsTemplate()
print("ready", flush=True)
while True:
    with contextlib.suppress(vmodl.fault.ManagedObjectNotFound):
        running = [vm for vm in folder.childEntity if vm not in models and vm.runtime.powerState == "poweredOn"]
        for vm in hosts.keys() - running:
            machines.release(hosts.pop(vm))
        for vm in running - hosts.keys():
            boot(vm)
    time.sleep(1)
