"""The bundle's Python code. `build` installs this folder as the package `scalableapp`."""
