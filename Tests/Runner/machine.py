"""Whether this machine can carry one more lab."""

import re
import shutil
import time
from collections import deque
from pathlib import Path

WINDOW_SECONDS = 10
MIN_IDLE_CORES = 0.6
MIN_FREE_KIB = 5 << 20
# With less of the disk free, the kubelets of all labs evict their pods and delete their images.
KUBELET_RESERVE = 0.15
# Most labs take less. One that upgrades four hosts grows to 12 GiB.
LAB_BYTES = 5 << 30
# An upgrade writes the images of all hosts within seconds, and stops if they do not fit.
MARGIN_BYTES = 5 << 30


class Machine:
    def __init__(self, home: Path) -> None:
        self.home = home
        # Of the time and of the processors' idle seconds, since the last lab has started.
        self.samples: deque[tuple[float, float]] = deque()

    def note_start(self) -> None:
        self.samples.clear()

    def has_room(self) -> bool:
        """Call it regularly. The load average is of no use, as Kubernetes has many threads that wake briefly."""
        now, idle = time.monotonic(), float(Path("/proc/uptime").read_text().split()[1])
        self.samples.append((now, idle))
        while len(self.samples) > 1 and now - self.samples[1][0] >= WINDOW_SECONDS:
            self.samples.popleft()
        then, idle_then = self.samples[0]
        available = re.search(r"MemAvailable: *(\d+)", Path("/proc/meminfo").read_text())
        has_memory = available is not None and int(available[1]) >= MIN_FREE_KIB
        is_idle = now - then >= WINDOW_SECONDS and (idle - idle_then) / (now - then) >= MIN_IDLE_CORES
        return is_idle and has_memory and self.has_disk()

    def has_disk(self) -> bool:
        return self.spare_bytes() >= LAB_BYTES + MARGIN_BYTES

    def is_disk_low(self) -> bool:
        return self.spare_bytes() < MARGIN_BYTES

    def spare_bytes(self) -> float:
        disk = shutil.disk_usage(self.home)
        return disk.free - KUBELET_RESERVE * disk.total
