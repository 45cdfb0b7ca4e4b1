"""A pod's certificates, and the settings that depend on the image."""
import os
import time
import unittest

from lab import Lab, Pod, sh

REFRESHES = """
import os, time
from scalableapp import certificates, paths
own, now, result = certificates.Certificates(["pg"]), time.time(), []
for days, secret in values:
    for key, text in secret.items():
        with open(os.path.join(paths.MOUNTS, "tls", key), "w") as file:
            file.write(text)
    result.append([own.refresh(now + days * 86400), own.users_is_invalid, open(certificates.FOR_CLIENTS).read()])
"""

PARAMETERS = """
from scalableapp import image_support
class Handler:
    def get_server_parameters(self, config):
        return config
image_support.guard(Handler, values[0], image_support.has_tls())
result = Handler().get_server_parameters({"shared_preload_libraries": "pg_stat_statements,absent"})
"""


class Certificates(Lab):
    def test_its_own_is_signed_by_the_ca_and_renewed_in_time(self) -> None:
        pod = Pod(self, "pg")
        steps = pod.evaluate(REFRESHES, (0, {}), (29, {}), (31, {}))
        self.assertEqual([changed for changed, _, _ in steps], [True, False, True])
        sh("openssl", "verify", "-x509_strict", "-CAfile", pod.path("mounts/ca/ca.crt"), "-verify_hostname", "pg", input=steps[0][2])

    def test_its_own_is_signed_again_when_the_clock_is_set_back(self) -> None:
        pod = Pod(self, "pg")
        steps = pod.evaluate(REFRESHES, (1, {}), (0, {}))
        sh("openssl", "verify", "-CAfile", pod.path("mounts/ca/ca.crt"), input=steps[1][2])

    def test_the_dates_of_the_users_certificate_are_published(self) -> None:
        pod = Pod(self, "pg")
        pod.mount("tls", dict(zip(("tls.key", "tls.crt"), self.self_signed("db.example"))))
        began, ends = pod.evaluate(REFRESHES + "result = own.users_dates.not_before, own.users_dates.not_after", (0, {}))
        self.assertLessEqual(began, time.time())
        self.assertGreater(ends, time.time())

    def test_a_pooler_gets_one_from_its_sidecar_that_no_client_can_use(self) -> None:
        pooler, sidecar = Pod(self, "pooler"), Pod(self, "signer")
        os.remove(pooler.path("mounts/ca/ca.key"))
        sidecar.environment["SCALABLEAPP_WORK"] = pooler.path("work")
        sidecar.start(self.python, "-I", "-m", "pooler.signer", "pooler")
        pem = pooler.evaluate("from scalableapp import certificates\ncertificates.Certificates([], has_sidecar=True).refresh(0)\n"
                              "result = open(certificates.FOR_CLIENTS).read()")
        verify = ("openssl", "verify", "-CAfile", pooler.path("mounts/ca/ca.crt"), "-verify_hostname", "pooler", "-purpose")
        sh(*verify, "sslserver", input=pem)
        with self.assertRaisesRegex(AssertionError, "purpose"):
            sh(*verify, "sslclient", input=pem)

    def test_a_broken_one_of_the_user_keeps_the_previous_one(self) -> None:
        pod = Pod(self, "pg")
        (key, certificate), (other_key, _) = self.self_signed("db.example"), self.self_signed("other")
        pod.mount("tls", {"tls.key": "", "tls.crt": ""})
        sh("chmod", "-R", "a+w", pod.path("mounts/tls"))
        empty, valid, mismatched = pod.evaluate(REFRESHES, (0, {}), (0, {"tls.key": key, "tls.crt": certificate.replace("\n", "\r\n")}),
                                                (0, {"tls.key": other_key}))
        self.assertEqual([step[:2] for step in (empty, valid, mismatched)], [[True, True], [True, False], [False, True]])
        self.assertIn(certificate.strip(), mismatched[2])

    def test_only_libraries_of_the_image_are_preloaded(self) -> None:
        pod = Pod(self, "pg")
        pod.write("pgdata/postgresql.base.conf", "#shared_preload_libraries = ''\nshared_preload_libraries = 'timescaledb' # tuned\n")
        parameters = pod.evaluate(PARAMETERS, pod.data)
        self.assertEqual((parameters["shared_preload_libraries"], parameters["ssl"]), ("timescaledb,pg_stat_statements", "on"))


if __name__ == "__main__":
    unittest.main()
