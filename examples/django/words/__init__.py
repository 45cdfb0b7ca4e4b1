"""Stores documents and counts their words in the background."""
