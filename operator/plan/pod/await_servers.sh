# shellcheck shell=sh
# The init container of a task. Some network plugins, such as that of k3s, admit a new pod to a NetworkPolicy only seconds after
# it has started, and most tools connect only once. It never fails: the task reports a server that is really down.
connects() {
    if command -v bash >/dev/null; then
        # shellcheck disable=SC2016  # for the inner shell
        timeout 2 bash -c ': <>"/dev/tcp/$0/$1"' "${1%:*}" "${1##*:}"
    else
        nc -z -w 2 "${1%:*}" "${1##*:}"
    fi >/dev/null 2>&1
}
deadline=$(($(date +%s) + 15))
for server; do
    # A Service may lead to several nodes, and each admits the pod in its own time.
    until connects "$server" && connects "$server" && connects "$server"; do
        [ "$(date +%s)" -lt "$deadline" ] || { echo "$server does not answer" && exit 0; }
        sleep 0.3
    done
done
