"""A region is rewound without consent only if the WAL that it loses can be saved."""
import unittest

from lab import Lab, Pod, sh

REWINDS = r"""
from types import SimpleNamespace as Values
from scalableapp import diverged_wal
from patroni.dcs import RemoteMember
from scalableapp.regions import hooks


class Rewind:
    is_allowed = False

    def _get_local_timeline_lsn(self):
        return True, 1, 0x3000100

    def _check_timeline_and_lsn(self, source):
        self.is_allowed = True


peer = Values(standby=False, history=diverged_wal.parse_history("1\t0/3000000\tpromoted\n", 2))
hooks.guard_rewind(Rewind, Values(view=Values(peer=peer, claim=Values(term=2), wish=Values(discard_term=values[1]))), values[0])
rewind = Rewind()
rewind._check_timeline_and_lsn(RemoteMember("remote_member:west", {}))
result = rewind.is_allowed"""


class Rewind(Lab):
    def test_a_full_volume_needs_consent(self) -> None:
        pod = Pod(self, "pg")
        volume = pod.path("volume")
        sh("mount", "--mkdir", "-t", "tmpfs", "-o", "size=1g", "none", volume)
        self.addCleanup(sh, "umount", volume)
        self.assertTrue(pod.evaluate(REWINDS, volume + "/pgdata", 0))
        sh("mount", "-o", "remount,size=100m", volume)
        self.assertEqual([pod.evaluate(REWINDS, volume + "/pgdata", discarded_term) for discarded_term in (0, 2)], [False, True])


if __name__ == "__main__":
    unittest.main()
