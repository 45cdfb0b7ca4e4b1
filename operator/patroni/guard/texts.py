"""What the commit check has to know about the text of a statement. PostgreSQL does the real parsing."""
import dataclasses
import re

COMMENTS = r"(?:\s|--[^\n]*+|/\*(?>.*?\*/))*+"
NAME = r'(?:"(?:[^"]|"")++"|[^\W\d][\w$]*+)'
FIRST_WORD = re.compile(rf"(?:{COMMENTS}\()*+{COMMENTS}(\w+)", re.DOTALL)
INSERT = re.compile(rf"\binsert\s+into\s+({NAME}(?:\s*\.\s*{NAME})?)(?:\s+as\s+{NAME})?\s*"
                    rf"(?:\(\s*({NAME}(?:\s*,\s*{NAME})*+)\s*\)|(default\s+values))?", re.IGNORECASE)
PREPARABLE = ("select", "insert", "update", "delete", "merge", "with")
# They use tables too, but PREPARE does not take them.
UNPREPARABLE = ("call", "copy", "declare", "do", "execute", "prepare", "refresh", "truncate")


@dataclasses.dataclass(frozen=True)
class Insert:
    table: str  # as it is written
    columns: list[str] | None  # None: all, by position


def first_word(text: str) -> str:
    found = FIRST_WORD.match(text)
    return found[1].lower() if found else ""


def uses_data(text: str) -> bool:
    """Not BEGIN, SET and the like."""
    return first_word(text) in (*PREPARABLE, *UNPREPARABLE)


def names_catalog(text: str) -> bool:
    return bool(re.search(r"\b(pg_[a-z]|information_schema\b)", text, re.IGNORECASE))


def for_prepare(text: str) -> str | None:
    """None: it cannot be prepared. With a semicolon, PREPARE could be followed by a statement that is executed."""
    text = text.rstrip("; \t\r\n")
    if first_word(text) not in PREPARABLE or ";" in text:
        return None
    # pg_stat_statements also replaces constants where the grammar allows no parameter.
    text = re.sub(r"\b(interval|date|time|timestamp|timestamptz)\s+(\$\d+)", r"\2::\1", text, flags=re.IGNORECASE)
    return re.sub(r"\bextract\s*\(\s*(\$\d+)\s+from\b", r"pg_catalog.extract(\1,", text, flags=re.IGNORECASE)


def inserts(text: str) -> list[Insert]:
    def unquoted(name: str) -> str:
        return name[1:-1].replace('""', '"') if name.startswith('"') else name.lower()

    return [Insert(table, [unquoted(name) for name in re.findall(NAME, columns)] if columns or defaults else None)
            for table, columns, defaults in INSERT.findall(text)]
