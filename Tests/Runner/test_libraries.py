"""Tests what is recorded about a link, and what the link leaves out."""

import json
import subprocess
import tempfile
import unittest
from pathlib import Path

from stand_in_checkout import CHECKOUT, register, write

RUNTIME = "/swift/usr/lib/swift_static/linux"


class LibraryTests(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        interface = "// swift-compiler-version: Swift version 6.9.1 (swift-6.9.1-RELEASE)\n"
        write(self.root / f".{RUNTIME}/Swift.swiftmodule/any.swiftinterface", interface)
        write(self.root / "swift/usr/share/swift/LICENSE.txt", "The terms of Swift.\n")
        register(self.root / "sysroot", "libssl-dev", "openssl", ["usr/lib/libcrypto.a"])
        register(self.root / "sysroot", "libnew-dev", "new", ["lib/libnew.a"])

    def record(self, *inputs: str) -> subprocess.CompletedProcess[str]:
        write(self.root / "map", "".join(f"   2fc   2fc   20   4         {each}:(.text)\n" for each in inputs))
        command = [CHECKOUT / "packaging/libraries.py", "--map", self.root / "map", "--root", self.root]
        return subprocess.run(command, capture_output=True, text=True, check=False)

    def libraries(self, *inputs: str) -> dict[str, tuple[str, str]]:
        return {each["name"]: (each["version"], each["licence"]) for each in json.loads(self.record(*inputs).stdout)}

    def test_an_archive_has_the_version_of_its_package_in_the_sysroot(self) -> None:
        (self.root / "libcrypto.a").symlink_to("sysroot/usr/lib/libcrypto.a")
        found = self.libraries("/libcrypto.a(sha.o)", "/sysroot/usr/lib/libnew.a(a.o)", "/b/Easel.build/a.swift.o")
        self.assertEqual(found, {"openssl": ("9.9-1", "Apache-2.0"), "new": ("9.9-1", "LicenseRef-debian-new")})

    def test_what_the_swift_runtime_embeds_is_listed_separately(self) -> None:
        members = ("libswiftCore.a(Swift.o)", "libswiftCore.a(StringRef.cpp.o)", "lib_FoundationCShims.a(uuid.c.o)")
        expected = {
            "swift": ("6.9.1", "Apache-2.0 WITH Swift-exception"),
            "llvm-support": ("6.9.1", "Apache-2.0 WITH LLVM-exception"),
            "swift-foundation-uuid": ("6.9.1", "BSD-3-Clause"),
        }
        self.assertEqual(self.libraries(*(f"{RUNTIME}/{member}" for member in members)), expected)

    def test_a_file_of_unknown_origin_fails_the_build(self) -> None:
        for inputs, message in [
            (["/sysroot/usr/local/libmine.a(a.o)"], "libmine.a belongs to no Debian package"),
            ([f"{RUNTIME}/lib_FoundationICU.a(a.o)"], "lib_FoundationICU.a is unknown"),
            ([], "names no library"),
        ]:
            result = self.record(*inputs)
            self.assertEqual(result.returncode, 1)
            self.assertIn(message, result.stderr)

    def test_swift_programs_from_two_folders_differ_only_in_the_hashes_that_a_release_discards(self) -> None:
        def link(name: str, *options: str) -> bytes:
            command = ["ld.lld", "--shared", "--build-id=sha1", *options, "a.o", "-o", "a"]
            subprocess.run(command, cwd=self.root / name, check=True)
            return (self.root / name / "a").read_bytes()

        for name in ("one", "two"):
            source = self.root / name / "a.swift"
            write(source, "public func answer() -> Int { 42 }\n")
            subprocess.run(["swiftc", "-c", "-parse-as-library", source, "-o", source.with_suffix(".o")], check=True)
        script = f"-T{CHECKOUT}/packaging/no-module-hashes.ld"
        self.assertTrue(link("one") != link("two"), "the linker script is not needed any more")
        self.assertTrue(link("one", script) == link("two", script))
