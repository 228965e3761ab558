"""What the stand-ins for the environments' APIs share."""

import json
import ssl
from abc import ABC, abstractmethod
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Lock, Thread
from urllib.parse import parse_qsl, urlsplit

from management import CERTIFICATE, KEY, expect_denial
from objects import Object

PASSWORD, TOKEN = "made-up-password", "made-up-token"


@dataclass
class Request:
    method: str
    path: str
    query: dict[str, str]
    authorization: str
    body: str


class Cloud(ABC):
    """An environment's test cases, and as much of its API as its provider calls before it creates a machine."""

    port: int
    hosts: list[str] = []
    # Of the provider's components and process.
    variables: dict[str, str] = {}
    # By cluster name: Easel's fields, and texts that the requests for the first machine and its network port must have.
    cases: dict[str, tuple[str, list[str]]]
    # Fields that can change in a running cluster.
    changes: str

    def __init__(self) -> None:
        self.machine_requests: dict[str, str] = {}

    @abstractmethod
    def credentials(self) -> dict[str, str]:
        """The contents of a cluster's Secret."""

    @abstractmethod
    def respond(self, request: Request) -> tuple[int, Object]:
        """Returns the status and the body."""

    def check_webhook(self, template: Object) -> None:
        """Shows with a bad change to an existing machine template that the API server calls the provider."""
        template["spec"]["template"]["spec"]["providerID"] = "changed"
        expect_denial(template)

    def serve(self) -> None:
        respond, lock = self.respond, Lock()

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                url = urlsplit(self.path)
                body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
                login = self.headers.get("Authorization") or self.headers.get("X-Auth-Token") or ""
                with lock:
                    status, response = respond(Request(self.command, url.path, dict(parse_qsl(url.query)), login, body))
                self.send_response_only(status)
                self.send_header("Content-Type", "application/json")
                self.send_header("X-Subject-Token", TOKEN)
                self.end_headers()
                self.wfile.write(json.dumps(response).encode())

            do_POST = do_PUT = do_PATCH = do_DELETE = do_OPTIONS = do_GET

        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(CERTIFICATE, KEY)
        server = ThreadingHTTPServer(("127.0.0.1", self.port), Handler)
        server.socket = context.wrap_socket(server.socket, server_side=True)
        Thread(target=server.serve_forever, daemon=True).start()
