# Needs common.sh and conda.sh.
# shellcheck shell=bash

# run_maven FOLDER ARGUMENT...: with the machine's Maven, or else conda-forge's. It keeps its files in FOLDER. Exits with 77 without either.
run_maven() {
    local maven=mvn
    if ! command -v mvn >/dev/null; then
        have_micromamba || { echo "Maven comes from conda-forge: install micromamba" && exit 77; }
        [ -d "$1/env" ] || conda_create "$1" "$1.log" maven || die "micromamba could not install Maven (see $1.log)"
        maven=$1/env/bin/mvn
    fi
    "$maven" -q -B -Dmaven.repo.local="$1/repository" "${@:2}"
}
