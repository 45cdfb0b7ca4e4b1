"""python3 -m scalableapp.backup.files.request HOST now|full|discard|list [TIME]: sends a request to the backup sidecar of the bucket's pod,
and prints the JSON response. The scheduled Job and the kubectl plugin run this."""
import sys

from .. import request
from .copier import PORT

if __name__ == "__main__":
    request.ask(sys.argv[1], PORT, sys.argv[2], {"time": "".join(sys.argv[3:])})
