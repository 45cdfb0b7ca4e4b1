"""The version of this package, which database pods report. A test keeps it equal to the project's version."""
VERSION = "0.9.0"
