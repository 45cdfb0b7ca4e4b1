"""install.py FOLDER: copies Patroni with all that it needs into a volume. The program of the init container, which runs again
after a node reboot and then finds its earlier copy, complete or not."""
import os
import shutil
import sys

here = os.path.dirname(os.path.dirname(os.path.realpath(__file__)))
for part in ("bin", "lib"):
    target = os.path.join(sys.argv[1], part)
    if os.path.lexists(target):
        shutil.rmtree(target)
    # The exporters run from this image, in a container of their own.
    shutil.copytree(os.path.join(here, part), target, symlinks=True, copy_function=shutil.copy,
                    ignore=shutil.ignore_patterns("prometheus-*-exporter"))
if os.path.isdir("/etc/scalableapp/restore-ca"):
    from scalableapp.backup import restore

    restore.sign_certificate()
