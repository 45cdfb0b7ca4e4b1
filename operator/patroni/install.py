"""install.py FOLDER: copies Patroni with all that it needs into a volume. The program of the init container, which runs again
after a node reboot and then finds its earlier copy, complete or not."""
import os
import shutil
import sys

from scalableapp import termination

here = os.path.dirname(os.path.dirname(os.path.realpath(__file__)))
with termination.reported():
    for part in ("bin", "lib"):
        target = os.path.join(sys.argv[1], part)
        if os.path.lexists(target):
            shutil.rmtree(target)
        # The exporters run from this image, in a container of their own.
        shutil.copytree(os.path.join(here, part), target, symlinks=True, copy_function=shutil.copy,
                        ignore=shutil.ignore_patterns("prometheus-*-exporter"))
    # The member's /etc/passwd where the cluster assigns the user ID. initdb and peer authentication look up its name.
    with open(os.path.join(sys.argv[1], "passwd"), "w", encoding="ascii") as users:
        users.write(f"root:x:0:0::/root:/bin/sh\npostgres:x:{os.getuid()}:{os.getgid()}::/var/lib/postgresql:/bin/sh\n")
    if os.path.isdir("/etc/scalableapp/restore-ca"):
        from scalableapp.backup import restore

        restore.sign_certificate()
