"""traffic.py: requests the application through every node about once a second, for at most three hours.

It prints the time, a node and the seconds for which requests through it have failed; "all" stands for every node.
As for a load balancer, a node counts from its first answer, and while its kube-proxy passes the health check.
"""
import http.client
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor

import machines


def answers(host: str, target: str) -> bool:
    try:
        urllib.request.urlopen(f"http://{machines.address(host)}:{target}", timeout=1).close()
    except (OSError, http.client.HTTPException):
        return False
    return True


failing_since: dict[str, float] = {}
serving: set[str] = set()
end = time.monotonic() + 3 * 3600
with ThreadPoolExecutor(len(machines.HOSTS)) as pool:
    while (start := time.monotonic()) < end:
        results = pool.map(lambda host: answers(host, "30080/hostname"), machines.HOSTS)
        good = {host for host, result in zip(machines.HOSTS, results, strict=True) if result}
        bad = {host for host in serving - good if answers(host, "10256/healthz")}
        serving = good | bad
        failing_since = {name: failing_since.get(name, start) for name in (bad if good else bad | {"all"})}
        print(time.strftime("%T"), "-", 0, len(good), flush=True)
        for name, since in failing_since.items():
            print(time.strftime("%T"), name, round(start - since, 1), flush=True)
        time.sleep(0.2)
