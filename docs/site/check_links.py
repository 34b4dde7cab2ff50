"""Checks a built site: each link within it has a target, and no page or style sheet loads a file from another host."""

import html
import os
import re
import sys
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from urllib.parse import unquote

REFERENCE = re.compile(r'<(\w+)[^>]*?\s(?:href|src)="([^"]*)"')
REMOTE = re.compile(r"\w+:|//")
REMOTE_IN_CSS = re.compile(r"""(?:url\(|@import)\s*["']?((?:https?:)?//[^"')]+)""")


@cache
def anchors(file: str) -> set[str]:
    return {html.unescape(name) for name in re.findall(r'\sid="([^"]*)"', Path(file).read_text(encoding="utf-8"))}


def faults(site: Path) -> Iterator[str]:
    for sheet in site.rglob("*.css"):
        yield from (f"{sheet} loads {url}" for url in REMOTE_IN_CSS.findall(sheet.read_text(encoding="utf-8")))
    for page in site.rglob("*.html"):
        for tag, url in set(REFERENCE.findall(page.read_text(encoding="utf-8"))):
            if REMOTE.match(url):
                if tag != "a":
                    yield f"{page} loads {url}"
                continue
            path, _, anchor = map(unquote, html.unescape(url).partition("#"))
            target = os.path.normpath(site / path[1:] if path.startswith("/") else page.parent / (path or page.name))
            if not os.path.exists(target) or (anchor and anchor not in anchors(target)):
                yield f"{page} links to {url}, which does not exist"


if __name__ == "__main__":
    sys.exit("\n".join(sorted(faults(Path(sys.argv[1])))) or 0)
