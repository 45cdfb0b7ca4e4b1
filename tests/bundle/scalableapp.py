"""Lets the machine's Python import operator/patroni under the name that it has in the bundle."""
import os

__path__ = [os.path.normpath(os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "operator", "patroni"))]
