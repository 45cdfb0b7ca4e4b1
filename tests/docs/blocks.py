"""Finds the manifests in a Markdown page, and completes its fragments. CONTRIBUTING.md describes the comments that it reads."""
import dataclasses
import re
import textwrap
from typing import Any

import yaml

Object = dict[str, Any]

BLOCK = re.compile(r"^(?: *<!-- (?P<note>context|not a manifest): (?P<detail>[^\n]+) -->\n)?"
                   r" *(?P<fence>```+|~~~+) *(?P<language>\w*)[^\n]*\n(?P<body>.*?)^ *(?P=fence) *$", re.M | re.S)
HERE_DOCUMENT = re.compile(r"<<-? *['\"]?(?P<end>\w+)[^\n]*\n(?P<body>.*?)^\s*(?P=end)$", re.M | re.S)
LOOKS_LIKE_MANIFEST = re.compile(r"apiVersion\W+scalableapp\.dev|^ *spec:", re.M)
REQUIRED: dict[str, Object] = {
    "ScalableApp": {"web": {"image": "shop:1"}},
    "ChaosExperiment": {"app": "shop", "fault": {"type": "PodKill"}},
}


@dataclasses.dataclass
class Findings:
    """Each entry begins with its place, PAGE:LINE."""
    manifests: list[tuple[str, Object]] = dataclasses.field(default_factory=list)
    excluded: list[str] = dataclasses.field(default_factory=list)
    errors: list[str] = dataclasses.field(default_factory=list)


def merged(base: Any, addition: Any) -> Any:
    if not (isinstance(base, dict) and isinstance(addition, dict)):
        return addition
    return base | {key: merged(base.get(key), value) for key, value in addition.items()}


def completed(document: Any, context: Object) -> Object:
    if not isinstance(document, dict):
        raise ValueError("the block is not a YAML mapping")
    if unknown := context.keys() - {"kind", "under", "with"}:
        raise ValueError(f"the context has {sorted(unknown)}; its keys are kind, under and with")
    if "kind" in document:
        return document
    kind = context.get("kind", "ScalableApp")
    if "under" in context:
        for key in reversed(context["under"].split(".")):
            document = {key: document}
    base = {"apiVersion": "scalableapp.dev/v1alpha1", "kind": kind, "metadata": {"name": "shop"},
            "spec": merged(REQUIRED.get(kind, {}), context.get("with", {}))}
    return dict(merged(base, document if "spec" in document else {"spec": document}))


def yaml_texts(language: str, body: str) -> list[str]:
    if language.lower() in ("yaml", "yml"):
        return [body]
    if LOOKS_LIKE_MANIFEST.search(HERE_DOCUMENT.sub("", body)):
        raise ValueError("a manifest has to be in a yaml block or a here-document")
    return [found["body"] for found in HERE_DOCUMENT.finditer(body) if LOOKS_LIKE_MANIFEST.search(found["body"])]


def read_pages(pages: dict[str, str]) -> Findings:
    out = Findings()
    for name, text in pages.items():
        prose = BLOCK.sub("", text)
        if re.search(r"```|~~~|^ +(spec|apiVersion):|<!-- (context|not a manifest)", prose, re.M):
            out.errors.append(f"{name}: a block is not fenced on lines of its own, or a comment is not directly above its block")
        for block in BLOCK.finditer(text):
            line = text.count("\n", 0, block.start("fence")) + 1
            place = f"{name}:{line}"
            if block["note"] == "not a manifest":
                out.excluded.append(f"{place}: {block['detail']}")
                continue
            try:
                context = yaml.safe_load("{" + (block["detail"] or "") + "}")
                for source in yaml_texts(block["language"], block["body"]):
                    documents = list(yaml.safe_load_all(textwrap.dedent(source))) or [None]
                    out.manifests += [(place, completed(document, context)) for document in documents]
            except (ValueError, yaml.YAMLError) as error:
                out.errors.append(f"{place}: {error}")
    return out
