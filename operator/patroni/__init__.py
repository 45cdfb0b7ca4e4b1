"""The Python code that runs in the database's pods. `build` installs this folder as the package `scalableapp`."""
