"""vsphere.py CERTIFICATE: gives the vCenter simulator templates, and boots a lab host for each clone that is on."""
import base64
import ssl
import sys
import time
import urllib.request
from xml.etree import ElementTree

import machines

context = ssl.create_default_context(cafile=sys.argv[1])
opener = urllib.request.build_opener(urllib.request.HTTPSHandler(context=context), urllib.request.HTTPCookieProcessor())
hosts: dict[str, str] = {}


def call(method: str, kind: str, name: str, arguments: str = "") -> list[ElementTree.Element]:
    body = f"""<Envelope xmlns="http://schemas.xmlsoap.org/soap/envelope/"
      xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"><Body><{method} xmlns="urn:vim25">
      <_this type="{kind}">{name}</_this>{arguments}</{method}></Body></Envelope>"""
    with opener.open("https://10.79.0.1/sdk", body.encode()) as answer:
        return ElementTree.fromstring(answer.read().replace(b' xmlns="urn:vim25"', b"")).findall(".//returnval")


def read(field: str) -> dict[str, ElementTree.Element]:
    """Of all virtual machines, by their IDs."""
    found = call("RetrieveProperties", "PropertyCollector", "propertyCollector", f"""<specSet>
      <propSet><type>VirtualMachine</type><pathSet>{field}</pathSet></propSet>
      <objectSet><obj type="ContainerView">{view}</obj><skip>true</skip>
      <selectSet xsi:type="TraversalSpec"><type>ContainerView</type><path>view</path></selectSet>
      </objectSet></specSet>""")
    return {vm.findtext("obj", ""): value for vm in found for value in vm.findall("propSet/val")}


def boot(vm: str) -> None:
    name = read("name")[vm].text or ""
    options = {option.findtext("key"): option.findtext("value", "") for option in read("config.extraConfig")[vm]}
    # The simulator records a clone's template only in its event.
    events = call(
        "QueryEvents", "EventManager", "EventManager", "<filter><eventTypeId>VmClonedEvent</eventTypeId></filter>")
    image = next(event.findtext("sourceVm/name", "") for event in events if event.findtext("vm/vm") == vm)
    hosts[vm] = host = next(host for host in machines.HOSTS if host not in hosts.values())
    machines.deploy(host, image, name, base64.b64decode(options["guestinfo.userdata"]))
    # What VMware Tools report.
    reported = "".join(
        f'<extraConfig xsi:type="OptionValue"><key>SET.guest.{key}</key><value xsi:type="xsd:string">{value}</value>'
        "</extraConfig>" for key, value in [("ipAddress", machines.address(host)), ("hostName", name)])
    call("ReconfigVM_Task", "VirtualMachine", vm, f"<spec>{reported}</spec>")


call("Login", "SessionManager", "SessionManager", "<userName>lab</userName><password>right</password>")
view = call("CreateContainerView", "ViewManager", "ViewManager", """<container type="Folder">group-d1</container>
  <type>VirtualMachine</type><recursive>true</recursive>""")[0].text
for template, image_name in zip(read("name"), machines.IMAGES, strict=False):
    call("Rename_Task", "VirtualMachine", template, f"<newName>{image_name}</newName>")
    call("MarkAsTemplate", "VirtualMachine", template)
print("ready", flush=True)
while True:
    running = {vm for vm, state in read("runtime.powerState").items() if state.text == "poweredOn"}
    for stopped in hosts.keys() - running:
        machines.release(hosts.pop(stopped))
    for started in running - hosts.keys():
        boot(started)
    time.sleep(1)
