# Stages that run beside others: the soak, which mostly waits, and the linters, on the CPU time that the e2e tests leave.
# Also the downloads that run beside the compiler.
#
# shellcheck shell=bash disable=SC2154

declare -gA backgroundStages=()  # the process group of each
idleCgroup=
bundleBuild=
clusterBuild=

# beginInBackground STAGE JOBS [WRAPPER]: in the stage's own build folder, because ctest keeps notes where it runs.
beginInBackground() {
    background "$LOGS/background-tests-$1.log" ${3:+"$3"} testsOf "$1" "$build/tests/$1" "$2" --verbose
    backgroundStages[$1]=$backgroundPid
}

# makeIdleCgroup NAME: nice only orders the processes of one cgroup or session, and the cluster has its own, so it would lose half of the CPU.
makeIdleCgroup() {
    local folder=/sys/fs/cgroup/cpu/$1 file=cpu.shares weight=2
    [ ! -e /sys/fs/cgroup/cgroup.controllers ] || folder=/sys/fs/cgroup/$1 file=cpu.weight weight=1
    [ -e "${folder%/*}/cgroup.procs" ] && mkdir -p "$folder" 2>/dev/null || return
    idleCgroup=$folder
    [ -e "$folder/$file" ] && echo $weight >"$folder/$file"
}

whenIdle() {
    echo $BASHPID >"$idleCgroup/cgroup.procs" && chrt --idle --pid 0 $BASHPID && "$@"
}

# Without the cgroup, the linters run after the e2e tests. Its name has the process ID, because one linter runs these functions itself.
beginLintBesideE2e() {
    [ -z "$kubeconfig" ] && wants lint && matches lint && makeIdleCgroup scalableapp-idle-$$ || return 0
    beginInBackground lint 2 whenIdle
}

# Building the bundle is mostly downloading. If it fails here, the first test that needs it tries again and shows why.
beginBundleBuild() {
    [ -z "$list$filter$changed" ] && wants bundle && tests/bundle/can-run >/dev/null || return 0
    background "$LOGS/background-bundle.log" tests/cluster/images/patroni --folder "$build/images"
    bundleBuild=$backgroundPid
}

buildClusterAndImages() {
    if wants e2e; then "$cluster" build --test-images; else "$cluster" build; fi &&
        tests/cluster/images/bucket --folders "$build/images"
}

# Kubernetes and the images wait for downloads much of the time, so they share the CPUs with the compiler. They need a fair share: with
# the lowest priority, their TLS handshakes time out.
beginClusterBuild() {
    [ -z "$list$filter$changed$stalest$kubeconfig" ] && wants component e2e && ! clusterIsUp || return 0
    background "$LOGS/background-cluster.log" buildClusterAndImages
    clusterBuild=$backgroundPid
}

# Waits, so that no test competes with that build. After a failure, the step or test that needs the result tries again and shows why.
awaitClusterBuild() {
    [ -n "$clusterBuild" ] || return 0
    step "Kubernetes and images, begun beside the build" tail --pid="$clusterBuild" -n 1 -f "$LOGS/background-cluster.log"
    wait "$clusterBuild" || note "not complete, and tried again later: $LOGS/background-cluster.log"
    clusterBuild=
}

awaitBackgroundStage() {
    local stage=$1
    STEP_TAIL=0 step "Waiting for $stage, which ran beside the other stages" \
        tail --pid="${backgroundStages[$stage]}" -n 1 -f "$LOGS/background-tests-$stage.log"
    unset "backgroundStages[$stage]"
    [ -s "$LOGS/results/$stage.xml" ] || { lost "The stage $stage has no result: $LOGS/background-tests-$stage.log"; return; }
    resultsIn "$stage"
}

stopBackgroundStages() {
    local pid
    for pid in "${backgroundStages[@]}"; do endGroup "$pid"; done
    for pid in $bundleBuild $clusterBuild; do
        ! grep -qx "$pid" <<<"$(jobs -pr)" || endGroup "$pid"
    done
    backgroundStages=()
    [ -z "$idleCgroup" ] || await 10 "the processes of $idleCgroup have ended" removeIdleCgroup
}

removeIdleCgroup() {
    rmdir "$idleCgroup" 2>/dev/null && idleCgroup=
}
