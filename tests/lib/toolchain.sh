# shellcheck shell=bash

# Puts the compiler, CMake and Python of tests/setup/toolchain into the PATH of this shell. Call it from the top of the tree.
useToolchain() {
    local path
    path=$(tests/setup/toolchain) && PATH=$path
}
