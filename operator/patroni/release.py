"""The bundle's version, which members report. A test keeps it equal to the project's."""
VERSION = "0.9.0"
