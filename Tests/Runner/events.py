"""Reads swift-testing's event stream, version 0: one JSON record per line."""

import json
from dataclasses import dataclass, field


@dataclass
class TestEvents:
    """The state of each test function, by its identifier. Suites are left out."""

    selected: set[str] = field(default_factory=set)
    running: dict[str, float] = field(default_factory=dict)  # with the time of its start
    ended: set[str] = field(default_factory=set)
    failures: list[str] = field(default_factory=list)
    is_complete: bool = False
    _partial_line: bytes = b""

    def feed(self, data: bytes, now: float = 0) -> None:
        *lines, self._partial_line = (self._partial_line + data).split(b"\n")
        for line in lines:
            payload = json.loads(line)["payload"]
            kind, test = payload["kind"], payload.get("testID")
            if kind == "function":
                self.selected.add(payload["id"])
            elif kind == "testStarted" and test in self.selected:
                self.running[test] = now
            elif kind == "testEnded" and test in self.running:
                del self.running[test]
                self.ended.add(test)
            elif kind == "issueRecorded" and not payload["issue"]["isKnown"]:
                line_number = payload["issue"].get("sourceLocation", {}).get("line")
                details = "".join(f"\n    {message['text'][:400]}" for message in payload["messages"])
                self.failures.append(f"{test}, at line {line_number}:{details}")
            elif kind == "runEnded":
                self.is_complete = True
