"""Alerts and metrics, of the sites and of headquarters."""

import email.utils
import http.server
import json
import time
from datetime import datetime

from harness import FleetTest, Site, eventually, settings


class AlertTests(FleetTest):
    def setUp(self):
        super().setUp()
        self.posts, self.status, self.offset = [], 200, 0
        test = self

        class Receiver(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                self.send_response(test.status)
                self.end_headers()

            def do_POST(self):
                body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                if test.status == 200:
                    test.posts.append(body)
                self.do_GET()

            def date_time_string(self, timestamp=None):
                return email.utils.formatdate(time.time() + test.offset, usegmt=True)

        self.url = f"http://127.0.0.1:{self.fleet.serve(self, Receiver)}"

    def test_a_heartbeat_has_the_name_in_the_fleet_and_ends_by_the_receivers_clock(self):
        self.offset = -400 * 86400
        self.fleet.commit({"groups/all/site.yaml": settings(f"heartbeat: ['alertmanager+{self.url}']")})
        lyon = self.fleet.add_site("lyon")
        with lyon.engine():
            eventually(lambda: self.posts)
        alert = self.posts[0][0]
        self.assertEqual((alert["labels"]["site"], len(alert["labels"]["site_id"])), ("lyon", 8))
        end = datetime.fromisoformat(alert["endsAt"]).timestamp()
        self.assertAlmostEqual(end, time.time() + self.offset + 240, delta=120)
        self.assertIn('easel_engine_up{site="lyon"}', lyon.easel("metrics"))
        Site(self.fleet, "other", []).easel("site init --name", "a\x1bb", status=2)

    def test_headquarters_tells_each_beginning_and_end_once(self):
        fleet, lyon = self.fleet, self.fleet.add_site("lyon")
        fleet.add_site("metz").sync()
        self.assertNotIn("MARKED", fleet.hq(f"notify --to {self.url}/MARKED --test"))

        def told(status=0):
            self.posts.clear()
            fleet.hq("sync", status=status)
            return sorted((post["type"], post["site"], post["cause"]) for post in self.posts)

        lyon.sync()
        self.assertEqual(told(), [])
        fleet.hq("rollout --version v1.33.1 --yes")
        lyon.easel("host power-off host2 --yes --wait")
        lyon.sync()
        self.status = 503
        self.assertEqual(told(status=1), [])
        self.status = 200
        self.assertLessEqual({("firing", "lyon", "OrderFailed"), ("firing", "shops", "RolloutStopped")}, set(told()))
        self.assertEqual(told(), [])
        self.assertIn('easel_fleet_rollout_info{fleet="shops",target="v1.33.1",state="Stopped"} 1', fleet.hq("metrics"))
        fleet.hq("rollout --abort --yes")
        fleet.edit("fleet.yaml", "syncSeconds: 300\nheartbeatSeconds: 1800", "syncSeconds: 5\nheartbeatSeconds: 5")
        self.assertIn(("resolved", "shops", "RolloutStopped"), told())
        eventually(lambda: fleet.hq("sync") and any(post["cause"] == "Silent" for post in self.posts))
        self.assertIn('site="metz",cause="Silent",severity="critical"} 1', fleet.hq("metrics"))

    def test_a_fault_that_gets_worse_is_not_resolved(self):
        fleet, lyon = self.fleet, self.fleet.add_site("lyon")
        fleet.hq(f"notify --to {self.url}")
        for line in ["power-off host2", "power-off host1"]:
            lyon.easel(f"host {line} --yes --wait")
            lyon.sync()
            fleet.hq("sync")
        told = [(post["type"], post["severity"]) for post in self.posts if post["cause"] == "HostDown"]
        self.assertEqual(told, [("firing", "warning"), ("firing", "critical")])
        fleet.hq("repair lyon --yes")
        self.assertIn("Failed", lyon.sync())
        lyon.easel("host power-on host1 host2 --yes --wait")
        fleet.hq("backup lyon --yes")
        eventually(lambda: lyon.sync() and fleet.hq("sync") and self.posts[-1]["type"] == "resolved")
