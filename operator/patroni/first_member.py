"""Which member makes a cluster's first data folder. Patroni notes in the Endpoints object NAME-config that somebody makes it,
and every other member waits. It does not note who. So all of them would wait for good after a member that was ended before it
had any data, and after a note that a slow API server wrote but did not confirm in time: Patroni asks again, and takes its own
note for somebody else's. Here the note has its maker's name, who takes it back."""
import time
import urllib.error
from typing import Any

from . import api_server
from .patching import patch

NOTE = "initialize"  # empty until there is a system identifier
MAKER = "scalableapp.dev/initialized-by"


def ask_server(settings, method="GET", change=None):
    return api_server.call(f"namespaces/{settings['kubernetes']['namespace']}/endpoints/{settings['scope']}-config", method, change)


def read_notes(settings: dict[str, Any]) -> Any:
    try:
        return ask_server(settings)["metadata"].get("annotations", {})
    except urllib.error.HTTPError as error:
        if error.code != 404:
            raise
        return {}


def take_back(settings):
    ask_server(settings, "PATCH", {"metadata": {"annotations": {NOTE: None, MAKER: None}}})
    print("nobody makes the first member any more: whoever is first begins anew", flush=True)


def take_back_own(settings, name):
    notes = read_notes(settings)
    if notes.get(NOTE) == "" and notes.get(MAKER) == name:
        take_back(settings)


def sign_notes(store: Any, settings: dict[str, Any], name: str) -> None:
    """store: Patroni's class for Kubernetes."""
    def write_signed(write, self, annotations, *rest, **options):
        if annotations.get(NOTE) == "":
            annotations = {**annotations, MAKER: name}
        return write(self, annotations, *rest, **options)

    def initialize_or_take_back(initialize, self, create_new=True, sysid=""):
        if initialize(self, create_new, sysid):
            return True
        while sysid == "":
            try:
                take_back_own(settings, name)
                break
            except OSError as problem:  # without an API server there is nothing else to do for a member without data
                print(f"who makes the first member is not known: {problem}", flush=True)
                time.sleep(1)
        return False

    patch(store, "patch_or_create_config", write_signed)
    patch(store, "initialize", initialize_or_take_back)
