#!/usr/bin/env python3
"""batches.py TREE FOLDER...: no call can reach a function that its source sees only because of its batch.

Such a function can win overload resolution, or hide the intended one, without any warning: JSON converts to almost every type. It is
a local function of an earlier source, or one in a header that only an earlier source includes. This check reads the batches below
the build folders, and reports one with the same name and similar parameters. It relies on the layout of clang-format."""
import functools
import pathlib
import re
import sys
from typing import Iterator, NamedTuple

NO_CODE = re.compile(r'''R"(\w*)\((?s:.*?)\)\1"|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])'|//(?! namespace).*''')
TOP_LEVEL = re.compile(r"^(?:namespace ?(?P<opens>[\w:]*) ?\{|(?P<closes>\}  // namespace)|\w[^(=\n]*[ *&](?P<name>\w+)\()", re.M)
CONVERTIBLE = re.compile(r"Json|string|string_view|char|bool|double|int|u?int\d+_t|size_t")
UNQUALIFIED = re.compile(r"(?<![\w.>:])(\w+)\(")


class Function(NamedTuple):
    name: str
    types: list[str]
    required: int
    namespace: str
    local: bool
    file: pathlib.Path

    def takes(self, count: int) -> bool:
        return self.required <= count <= len(self.types)


@functools.cache
def code_of(file: pathlib.Path) -> str:
    return NO_CODE.sub(lambda match: "0" + "\n" * match[0].count("\n"), file.read_text(encoding="utf-8"))


def arguments_at(code: str, start: int) -> list[str]:
    """`start` is just after the opening parenthesis."""
    depth, text = 0, ""
    for at in range(start, len(code)):
        depth += (code[at] in "([{") - (code[at] in ")]}")
        if depth < 0:
            break
        text += code[at] if depth == 0 else ""
    while (shorter := re.sub(r"(?<=\w)<[^<>]*>", "", text)) != text:
        text = shorter
    return text.split(",") if text.strip() else []


def type_of(parameter: str) -> str:
    """Without qualifiers, and with one name for the types that convert to each other."""
    name = "".join(re.sub(r"\bconst\b|\w+::|[&*]", " ", parameter).split()[:1])
    return "Json" if CONVERTIBLE.fullmatch(name) else name


@functools.cache
def functions_of(file: pathlib.Path) -> list[Function]:
    code, found = code_of(file), []
    namespaces: list[str] = []
    for match in TOP_LEVEL.finditer(code):
        if match["opens"] is not None:
            namespaces.append(match["opens"])
        elif match["closes"]:
            namespaces.pop()
        else:
            parameters = arguments_at(code, match.end())
            found.append(Function(match["name"], [type_of(one) for one in parameters], sum("=" not in one for one in parameters),
                                  "".join(f"{name}::" for name in namespaces if name), "" in namespaces, file))
    return found


def includes_of(file: pathlib.Path) -> list[str]:
    return re.findall(r'^#include "(.*)"', file.read_text(encoding="utf-8"), re.M)


@functools.cache
def headers_of(tree: pathlib.Path, file: pathlib.Path) -> frozenset[pathlib.Path]:
    direct = [path for name in includes_of(file) for root in ("operator", "examples", ".") if (path := tree / root / name).is_file()]
    return frozenset(direct).union(*(headers_of(tree, header) for header in direct))


@functools.cache
def enums_of(file: pathlib.Path) -> frozenset[str]:
    return frozenset(re.findall(r"\benum (?:class )?(\w+)", code_of(file)))


def could_take(other: list[str], intended: list[str], enums: frozenset[str]) -> bool:
    """An enum converts to JSON, but not to another enum."""
    return len(other) == len(intended) and all(one == two or (one == "Json" and two in enums) for one, two in zip(other, intended))


def defects_of(tree: pathlib.Path, batch: pathlib.Path) -> Iterator[str]:
    earlier: dict[str, list[Function]] = {}
    seen: set[pathlib.Path] = set()
    for source in ((batch.parent / name).resolve() for name in includes_of(batch)):
        code, headers = code_of(source), headers_of(tree, source)
        own = [function for file in (source, *headers) for function in functions_of(file)]
        namespaces = {function.namespace for function in functions_of(source)}
        enums = enums_of(source).union(*map(enums_of, headers))
        for call in UNQUALIFIED.finditer(code):
            for other in earlier.get(call[1], []):
                if other.file in headers or not any(name.startswith(other.namespace) for name in namespaces):
                    continue
                count = len(arguments_at(code, call.end()))
                if other.takes(count) and any(one.name == other.name and could_take(other.types[:count], one.types[:count], enums)
                                              for one in own):
                    yield f"{source.relative_to(tree)}: {other.name}() could be that of {other.file.relative_to(tree)}: rename one"
        for file in {source, *headers} - seen:
            seen.add(file)
            for function in functions_of(file):
                if function.local or file != source:
                    earlier.setdefault(function.name, []).append(function)


def main() -> None:
    tree = pathlib.Path(sys.argv[1]).resolve()
    batches = [path for folder in sys.argv[2:] for path in pathlib.Path(folder).glob("**/*.batches/*.cpp")]
    if not batches:
        sys.exit("found no batch: cmake --preset dev")
    defects = sorted({defect for batch in batches for defect in defects_of(tree, batch)})
    print(*defects, f"{len(batches)} batches, {len(defects)} defects", sep="\n")
    sys.exit(1 if defects else 0)


if __name__ == "__main__":
    main()
