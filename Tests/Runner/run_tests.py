"""Runs a swift-testing program, and stops it when no test has ended for too long.

The trait `.timeLimit` only cancels a task, which does not stop a blocked thread. This watches from outside instead.
A parallel run reports all its tests as started at once, so the time since a test's start says nothing about that test.
"""

import argparse
import contextlib
import os
import signal
import subprocess
import sys
import time
from pathlib import Path

from events import TestEvents


def watch(process: subprocess.Popen[bytes], path: Path, events: TestEvents, timeout: float) -> str | None:
    """Waits for the process. Returns why the run failed, or None."""
    last_progress = time.monotonic()
    with path.open("rb") as stream:
        while True:
            status, now = process.poll(), time.monotonic()
            ended = len(events.ended)
            events.feed(stream.read(), now)
            if len(events.ended) > ended:
                last_progress = now
            if status is not None:
                break
            if now - last_progress > timeout:
                return f"timed out after {timeout:g} s"
            time.sleep(0.1)
    if status != 0:
        return f"exit status {status}" if status > 0 else f"killed by signal {-status}"
    if not events.selected:
        return "no test matches"
    return None if events.is_complete else "exited before the end of the run"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--timeout", type=float, required=True, help="seconds in which some test must end")
    parser.add_argument("--events", type=Path, required=True, help="where to write the event stream")
    parser.add_argument("command", nargs=argparse.REMAINDER)
    arguments = parser.parse_args()
    path = arguments.events.resolve()
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(b"")
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)

    events = TestEvents()
    command = [*arguments.command, "--event-stream-version", "0", "--event-stream-output-path", str(path)]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, start_new_session=True) as process:
        try:
            failure = watch(process, path, events, arguments.timeout)
        except KeyboardInterrupt:
            failure = "interrupted"
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
    if failure is None:
        return 0
    print(f"== {path.stem} failed: {failure}", *events.failures[-20:], sep="\n")
    for test, start in events.running.items():
        print(f"unfinished after {time.monotonic() - start:.0f} s: {test}")
    return 1


if __name__ == "__main__":
    sys.exit(main())
