"""tests/servers/with, when Debian's mirror does not answer."""
import os
import socket
import subprocess
import tempfile
import unittest
from pathlib import Path


class WithoutAMirror(unittest.TestCase):
    def run_with(self, *servers: str) -> "subprocess.CompletedProcess[str]":
        with tempfile.TemporaryDirectory() as cache, socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            Path(cache, "apt.conf").write_text('Acquire::Retries "0"; Acquire::http::Proxy::127.0.0.1 "DIRECT";\n')
            environment = {**os.environ, "SCALABLEAPP_CACHE": cache, "APT_CONFIG": f"{cache}/apt.conf",
                           "SCALABLEAPP_DEBIAN_MIRROR": f"http://127.0.0.1:{closed.getsockname()[1]}/debian"}
            return subprocess.run([Path(__file__).with_name("with"), *servers, "--", "echo", "ran"], env=environment,
                                  capture_output=True, text=True)

    def test_a_failed_download_is_no_skip(self) -> None:
        for servers in (["haproxy-3.0"], ["--strict", "haproxy"]):
            result = self.run_with(*servers)
            self.assertEqual((result.returncode, result.stdout), (1, ""), result.stderr)
            self.assertIn("could not be downloaded", result.stderr)

    def test_a_default_series_gives_way_to_the_machines_package_and_says_so(self) -> None:
        result = self.run_with("haproxy")
        self.assertEqual((result.returncode, result.stdout), (0, "ran\n"))
        self.assertIn("this machine's haproxy instead", result.stderr)


if __name__ == "__main__":
    unittest.main()
