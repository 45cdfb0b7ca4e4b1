#!/bin/sh
# isolation_check.sh HOST: writes to the termination log whether this pod can reach the PostgreSQL at HOST.
# It always succeeds, because a failed Job would fire the cluster's alerts.
result=Enforced
# Network plugins apply a policy to a new pod only after a moment.
sleep 5
for _ in 1 2; do
    pg_isready -q -t 2 -h "$1"
    case $? in
        0 | 1) result=NotEnforced ;;
        2) getent hosts "$1" >/dev/null || result=Unknown ;;
        *) result=Unknown ;;
    esac
    [ $result = Enforced ] || break
done
printf %s $result >/dev/termination-log
