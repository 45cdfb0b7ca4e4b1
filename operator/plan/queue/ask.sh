#!/bin/bash
# ask.sh HOST PATH [PUT]: the status that the management interface of a broker answers with. The log-in
# goes from a file to the connection, and the JSON of a PUT comes on standard input: arguments can be
# seen by others.
set -eu
export LC_ALL=C # for the length in bytes
body=''
if [ $# -gt 2 ]; then read -r body; fi
exec 3<>"/dev/tcp/$1/15672"
printf '%s /api/%s HTTP/1.0\r\nAuthorization: Basic %s\r\nContent-Type: application/json\r\nContent-Length: %s\r\n\r\n%s' \
    "${3:-GET}" "$2" "$(base64 -w 0 </etc/rabbitmq/login)" "${#body}" "$body" >&3
read -r _ status _ <&3
echo "$status"
