#!/bin/sh
# Prints the logins for the configuration file of `redis` or of `sentinel`.
# A set that was created with one password for everything keeps it: its members must be able to log in to each other throughout a
# rolling restart. Only newer sets have ADMIN_PASSWORD, REPLICATION_PASSWORD and SENTINEL_PASSWORD.
. "$(dirname "$0")/common.sh"

# Sentinels believe what is published on __sentinel__:hello. An ACL can only allow channels, so this lists the patterns for every
# name that does not begin with __sentinel__.
other_channels() {
    prefix=''
    for letter in _ _ s e n t i n e l _ _; do
        printf ' &%s &%s[^%s]*' "$prefix" "$prefix" "$letter"
        prefix=$prefix$letter
    done
}

shared_redis() {
    echo "requirepass $REDISCLI_AUTH
masterauth $REDISCLI_AUTH"
}

shared_sentinel() {
    echo "requirepass $REDISCLI_AUTH
sentinel sentinel-pass $REDISCLI_AUTH
sentinel auth-pass $SET $REDISCLI_AUTH"
}

# The application may not use CONFIG GET, which shows masterauth. The proxies' health checks log in as `replication`, because the
# application's password changes in a rotation.
separate_redis() {
    read_binding
    echo "user default on $(password_rules)~* &* +@all -@admin -publish +client|list +client|unblock +role +lastsave +monitor \
+slowlog|get +slowlog|len +latency|latest +latency|history (+publish$(other_channels))
user admin on >$ADMIN_PASSWORD ~* &* +@all
user replication on >$REPLICATION_PASSWORD +psync +replconf +ping +info
user sentinel on >$SENTINEL_PASSWORD &__sentinel__:hello +multi +exec +slaveof +replicaof +failover +ping +info +role +subscribe \
+publish +client +config|rewrite +script|kill
masteruser replication
masterauth $REPLICATION_PASSWORD"
}

# The application may ask who the members are, and subscribe to failovers.
separate_sentinel() {
    read_binding
    echo "user default on $(password_rules)&* +@all -@admin -publish -sentinel +role +sentinel|get-master-addr-by-name \
+sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels
user admin on >$ADMIN_PASSWORD &* +@all
user replication on >$REPLICATION_PASSWORD +sentinel|get-master-addr-by-name
user sentinel on >$SENTINEL_PASSWORD &* +@all
sentinel sentinel-user sentinel
sentinel sentinel-pass $SENTINEL_PASSWORD
sentinel auth-user $SET sentinel
sentinel auth-pass $SET $SENTINEL_PASSWORD"
}

case $1/${ADMIN_PASSWORD:+separate} in
    redis/) shared_redis ;;
    sentinel/) shared_sentinel ;;
    redis/separate) separate_redis ;;
    sentinel/separate) separate_sentinel ;;
esac
