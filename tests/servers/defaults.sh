# The operator's default images, read from its source.
# shellcheck shell=bash

DEFAULT_IMAGES=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)/operator/api/default_images.h

# default_series SERVER: 3.4 for haproxy:3.4.7. PostgreSQL's second number is its patch level.
default_series() {
    sed -nE "s/.* k${1^}Image = \"$1:([0-9.]+)\\.[0-9]+(-[a-z]+)?\".*/\\1/p" "$DEFAULT_IMAGES"
}

# newest_of_series SUITE PACKAGE SERIES: the Debian version, or nothing. Needs tests/cluster/images/debian.sh.
newest_of_series() {
    own_apt apt-cache "$1" madison "$2" | awk -F' *\\| *' '{ print $2 }' | sed -nE "/^([0-9]+:)?$3[.~]/p" | sort -V | tail -n 1
}
