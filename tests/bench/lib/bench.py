"""What every scene works with."""
import contextlib
import statistics
import time

from kube import operator_kubeconfig
from operators import Operator, free_lease


class Bench:
    """`folder` is for logs, `private` for keys and tokens."""

    def __init__(self, api, folder, private, options, figures):
        self.api, self.folder, self.private, self.options, self.figures = api, folder, private, options, figures
        self.kubeconfig = operator_kubeconfig(api, private)
        self.nodes = None  # the SimulatedNodes of a bare API server

    def start(self, kubeconfig=None, flags=()):
        """Starts an operator; nothing is awaited."""
        return Operator(self.options["binaries"]["operator"], kubeconfig or self.kubeconfig, self.folder, self.options["workers"],
                        self.options["transport"], flags)

    @contextlib.contextmanager
    def running(self, kubeconfig=None, flags=()):
        """An operator that leads, until the block ends."""
        free_lease(self.api)
        operator = self.start(kubeconfig, flags)
        try:
            operator.wait(operator.leading, 60, "does not lead")
            yield operator
        finally:
            operator.end()

    def add(self, scene, row, unit, value, most=None):
        self.figures.add(scene, row, unit, value, most)

    def turns(self):
        return range(self.options["repeat"])


def resident(operator, seconds=5.0):
    """MiB, the median over some seconds."""
    samples = []
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        samples.append(operator.rss())
        time.sleep(0.1)
    return statistics.median(samples)
