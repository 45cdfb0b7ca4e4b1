# Programs from conda-forge. No script installs micromamba.

have_micromamba() { command -v micromamba >/dev/null; }

# conda_create WORK LOG ARGUMENT...: creates WORK/env. micromamba reads the user's configuration but gets another home, where it
# registers the environment.
conda_create() {
    local work=$1 log=$2 name
    shift 2
    mkdir -p "$work"
    for name in .condarc .mambarc .netrc; do [ ! -e "${HOME:-}/$name" ] || ln -s "$HOME/$name" "$work/"; done
    with_progress "downloading from conda-forge" "$log" env HOME="$work" XDG_CACHE_HOME="$work/cache" CONDA_PKGS_DIRS="$work/packages" \
        micromamba create --yes --root-prefix "$work/root" --prefix "$work/env" --override-channels --channel conda-forge "$@"
}
