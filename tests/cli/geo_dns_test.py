"""geo_dns_test.py PLUGIN EXAMPLES: serves the records of `export dns` with gdnsd, which stands in for Route 53, and asks it from
several continents while regions go down. The records are translated one by one: a continent's own, and then the default."""
import contextlib
import fcntl
import json
import os
import socket
import struct
import subprocess
import sys
import tempfile
import time
import unittest
from typing import Any

HOST = "shop.example.com"
TARGETS = {"east": "127.0.10.1", "west": "127.0.10.2"}
VISITORS = {"EU": "127.0.1.1", "NA": "127.0.2.1", "AN": "127.0.3.1"}
DNS_PORT, WEB_PORT = 5353, 8080


def exported(region: str) -> list[dict[str, Any]]:
    text = subprocess.check_output([sys.argv[1], "export", "dns", "-f", os.path.join(sys.argv[2], region + ".yaml"), "--host", HOST,
                                    "--target", TARGETS[region], "--health-check", "check-" + region, "-o", "json"])
    return [{**one, **{item["name"]: item["value"] for item in one["providerSpecific"]}} for one in json.loads(text)["spec"]["endpoints"]]


def resource(records: list[dict[str, Any]]) -> str:
    checks = "web" if all("aws/health-check-id" in one for one in records) else "up"
    addresses = " ".join(f"{one['setIdentifier']} => {one['targets'][0]}" for one in records)
    return f"{{ plugin => multifo up_thresh => 0.01 service_types => {checks} {addresses} }}"


def configuration(records: list[dict[str, Any]], folder: str) -> str:
    own = [one for one in records if one["dnsName"] == HOST]
    places = {one["aws/geolocation-continent-code"]: resource([one]) for one in own if "aws/geolocation-continent-code" in one}
    default, = (one for one in own if one.get("aws/geolocation-country-code") == "*")
    nets = " ".join(f"{address}/32 => [{place} other]" for place, address in VISITORS.items() if place in places)
    places["other"] = resource([one for one in records if one["dnsName"] == default["targets"][0]])
    order = " ".join(["other", *(place for place in places if place != "other")])
    return f"""
options => {{ listen => 127.0.0.1 dns_port => {DNS_PORT} run_dir => {folder}/run state_dir => {folder}/state }}
service_types => {{ web => {{ plugin => tcp_connect port => {WEB_PORT} interval => 2 timeout => 1 up_thresh => 1 ok_thresh => 1
                             down_thresh => 1 }} }}
plugins => {{ multifo => {{}} geoip => {{
    maps => {{ world => {{ datacenters => [{order}] nets => {{ {nets} }} }} }}
    resources => {{ shop => {{ map => world dcmap => {{ {" ".join(f"{place} => {text}" for place, text in places.items())} }} }} }} }} }}
"""


def resolve(visitor: str) -> set[str]:
    question = b"".join(bytes([len(label)]) + label.encode() for label in HOST.split(".")) + b"\0\0\1\0\1"
    with socket.socket(type=socket.SOCK_DGRAM) as client, contextlib.suppress(OSError):
        client.bind((visitor, 0))
        client.settimeout(1)
        client.sendto(struct.pack(">6H", 1, 0, 1, 0, 0, 0) + question, ("127.0.0.1", DNS_PORT))
        answer = client.recv(512)
        first, record_bytes = 12 + len(question), 16
        ends = (first + record_bytes * (number + 1) for number in range(struct.unpack_from(">H", answer, 6)[0]))
        found = {socket.inet_ntoa(answer[end - 4:end]) for end in ends}
        return {region for region, address in TARGETS.items() if address in found}
    return set()


class Routing(unittest.TestCase):
    def expect(self, **regions: set[str]) -> None:
        deadline = time.monotonic() + 30
        while (found := {place: resolve(address) for place, address in VISITORS.items()}) != regions and time.monotonic() < deadline:
            time.sleep(0.2)
        self.assertEqual(found, regions)

    def test_an_alias_has_only_the_record_type_that_its_target_has(self) -> None:
        records = exported("east")
        default, = (one for one in records if one["setIdentifier"] == "default")
        self.assertEqual({default["alias"]}, {one["recordType"] for one in records if one["dnsName"] == default["targets"][0]})

    def test_each_visitor_gets_the_nearest_region_that_is_up(self) -> None:
        with socket.socket() as control:
            fcntl.ioctl(control, 0x8914, struct.pack("16sH14x", b"lo", 1))  # SIOCSIFFLAGS, IFF_UP
        folder = self.enterContext(tempfile.TemporaryDirectory())
        os.mkdir(os.path.join(folder, "zones"))
        zone = "@ SOA ns hostmaster 1 7200 1800 259200 900\n@ NS ns\nns A 127.0.0.1\nshop 60 DYNA geoip!shop\n"
        for name, text in (("config", configuration(exported("east") + exported("west"), folder)), ("zones/example.com", zone)):
            with open(os.path.join(folder, name), "w", encoding="ascii") as file:
                file.write(text)
        sites = {region: socket.create_server((address, WEB_PORT)) for region, address in TARGETS.items()}
        server = self.enterContext(subprocess.Popen(["/usr/sbin/gdnsd", "-c", folder, "start"]))
        self.addCleanup(server.terminate)
        for down, other in (("east", "west"), ("west", "east")):
            self.expect(EU={"east"}, NA={"west"}, AN={"east", "west"})
            sites[down].close()
            self.expect(EU={other}, NA={other}, AN={other})
            sites[down] = self.enterContext(socket.create_server((TARGETS[down], WEB_PORT)))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
