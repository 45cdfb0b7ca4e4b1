"""Whole members with a backup pod. The test has the operator's part."""
import json
import os
from typing import Any

from lab import HOSTS, Pod, eventually, get
from member_lab import Member, MemberLab, planned_members
from scalableapp import contract

# In pods all members have the same paths. Here each has its own.
BACKUP_POD = """
import dataclasses, os
from scalableapp.backup import repository
from scalableapp.patching import patch

def configure_for_primary(configure, self):
    folder = os.path.abspath("../" + self.primary)
    self.settings = dataclasses.replace(self.settings, data_directory=folder + "/pgdata", sockets=folder)
    configure(self)

patch(repository.Repository, "configure", configure_for_primary)
repository.main()
"""


class BackedUpMember(Member):
    def prepare(self, config: dict[str, Any]) -> str:
        config["scalableapp"]["tlsNames"].append("$POD.members")
        return super().prepare(config)


class BackedUpLab(MemberLab):
    member_class = BackedUpMember

    def start_with_backups(self, **database: Any) -> list[Member]:
        self.name_user()
        planned = planned_members({"database": {"backup": {}, **database}})
        self.members = [self.member_class(self, number, config) for number, config in enumerate(planned)]
        with open(os.path.join(self.folder, "hosts"), "a", encoding="ascii") as file:
            file.writelines(f"{one.address} {name}\n" for one in self.members for name in ("members", one.name + ".members"))
        members = self.await_whole()
        repository = contract.Repository(id="volume", host="backup", encryption_secret_name="shop-backup")
        self.backup = Pod(self, "backup", HOSTS["backup"])
        self.backup.mount("encryption", {"passphrase": "of the test"})
        settings = contract.BackupSettings(repository, 14, "members", "", "", self.backup.path("repository"), ("backup",))
        self.backup.write("settings.json", json.dumps(contract.encode(settings)))
        self.start_backup_pod()
        eventually("the repository is writable", lambda: get("backup", "/status")["writable"])
        self.configure(scalableapp=json.dumps({**json.loads(self.config()["scalableapp"]), "archive": contract.encode(repository)}))
        self.archive_after(0)
        eventually("there is a backup", lambda: get("backup", "/status").get("last"), 300)
        return members

    def start_backup_pod(self) -> None:
        self.backup_process = self.backup.start(self.python, "-I", "-c", BACKUP_POD, self.backup.path("settings.json"))

    def config(self) -> Any:
        return json.loads(self.annotations("endpoints/shop-pg-rw-config")["config"])

    def set_parameter(self, name: str, value: str) -> None:
        postgresql = self.config()["postgresql"]
        postgresql["parameters"][name] = value
        self.configure(postgresql=postgresql)

    def archive_after(self, seconds: int) -> str:
        """Delays the upload of each segment. Returns the command."""
        command = (f"sleep {seconds}; {self.bundle}/bin/pgbackrest --config=$SCALABLEAPP_WORK/archive.conf --stanza=app archive-push "
                   f"{'--no-archive-async ' if seconds else ''}%p")
        self.set_parameter("archive_command", command)
        return command

    def backups(self) -> Any:
        return json.loads(self.backup.run(self.python, "-I", "-m", "backup.request", "backup", "list").stdout)
