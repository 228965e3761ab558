"""Copies and sticks as people bring them. A script stands in for rclone, with its messages."""

import json
import re
import shutil

from harness import EASEL, ROOT, FleetTest

RCLONE = """#!/bin/sh
shift 2
verb=$1
shift
[ "${1#--}" = "$1" ] || shift
set -- "${1#dav:}" "${2#dav:}"
case $verb in
lsf) ls "$1" 2>/dev/null || { echo 'Failed to lsf with 2 errors: last error was: directory not found' >&2; exit 3; } ;;
copyto) mkdir -p "${2%/*}" && cp "$1" "$2" ;;
moveto) mv "$1" "$2" ;;
deletefile) echo 'Failed to deletefile: 403 Forbidden' >&2; exit 1 ;;
esac
"""


class CopyTests(FleetTest):
    def setUp(self):
        super().setUp()
        self.lyon = self.fleet.add_site("lyon", by_stick=True)

    def test_a_new_folder_that_allows_no_deletion_gets_copies_which_open_without_a_site(self):
        fleet, lyon = self.fleet, self.lyon
        (fleet.root / "rclone").write_text(RCLONE)
        (fleet.root / "rclone").chmod(0o755)
        fleet.environment["PATH"] = f"{fleet.root}:{fleet.environment['PATH']}"
        key = re.search(r"recovery key is: (\S+)", lyon.easel(f"site set --backup-to rclone:dav:{fleet.root}/new/lyon"))
        for _ in range(5):
            lyon.wait_for_idle()
            lyon.easel("backup cluster edge --wait")
        lyon.wait_for_idle()
        (copy,) = lyon.get("sites")["status"]["copies"].values()
        self.assertEqual((copy.get("error"), "403 Forbidden" in copy["deletionError"]), (None, True))
        self.assertIn("403 Forbidden", lyon.easel("describe site site"))
        (fleet.root / "key").write_text(key[1])
        newest = max((fleet.root / "new/lyon").iterdir())
        text = fleet.run(f"{EASEL} --state none backup verify --passphrase-file key --file", newest, status=None)
        # It has opened the copy.
        self.assertIn("the backups of a simulated site have no files", text)
        self.assertFalse((fleet.root / "none/state.db").exists())

    def test_a_copied_folder_on_the_stick_does_no_harm_and_an_empty_mount_point_is_named(self):
        fleet = self.fleet
        fleet.hq("sync", *self.lyon.route)
        (folder,) = fleet.stick.iterdir()
        shutil.copytree(folder, f"{folder} - Copy")
        self.assertIn("Applied", self.lyon.sync())
        (fleet.root / "unmounted").mkdir()
        self.assertIn("is the stick mounted?", fleet.hq("sync --stick unmounted"))

    def test_a_support_bundle_confirms_no_guess_at_a_secret(self):
        fleet, lyon = self.fleet, self.lyon
        lyon.easel("apply --yes -f", ROOT / "examples/edge-stack/1.0.0")
        (fleet.root / "password").write_text("hunter2hunter2")
        lyon.easel("create cluster web --profile edge-stack --version v1.32.2 --set-file password=password -y -w")
        request = json.dumps({"cluster": "web", "suspects": [], "reports": {"a": "wrong-guess hunter2hunter2"}})
        reply = fleet.run(f"{EASEL} --state lyon serve", stdin=f"1 CollectSupportFiles {request}\n")
        self.assertIn("wrong-guess hunter2hunter2", reply)
