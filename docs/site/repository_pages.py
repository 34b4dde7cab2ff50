"""A MkDocs hook that adds a page for each file or directory outside of docs/ that the manual links to.

The same relative links therefore work in a checkout and on the site.
"""

import os
import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

DOCS = Path(__file__).resolve().parent.parent
ROOT = DOCS.parent
LINK = re.compile(r"(?ms)^```.*?^```|`[^`\n]+`|\]\((?!https?:)(?P<target>[^)#\s]+)")
BUILD_OUTPUT = {"target", "node_modules", "__pycache__"}
MAX_LINKED_FILES = 20
MAX_SHOWN_BYTES = 100_000

# These pages rank below the tutorials, concepts and guides in the search results.
BACKGROUND = ("adr/", "development/", "repository/", "reference/sample-commands", "reference/journal-format")


def on_files(files: Files, config: MkDocsConfig) -> None:
    pending = [(DOCS / file.src_uri, file) for file in files.documentation_pages()]
    while pending:
        source, file = pending.pop()
        file.content_string, targets = relink(file.content_string, source)
        for target in targets:
            if not target.is_relative_to(DOCS) and files.get_file_from_path(site_path(target)) is None:
                page = File.generated(config, site_path(target), content=as_markdown(target))
                files.append(page)
                pending.append((target, page))


def on_page_markdown(markdown: str, page: Page, **_: object) -> None:
    if page.file.src_uri.startswith(BACKGROUND):
        page.meta.setdefault("search", {"boost": 0.1})


def site_path(source: Path) -> str:
    if source.is_relative_to(DOCS):
        return source.relative_to(DOCS).as_posix()
    # MkDocs ignores names that start with a dot.
    return f"repository/{source.relative_to(ROOT).as_posix()}".replace("/.", "/").removesuffix(".md") + ".md"


def relink(markdown: str, source: Path) -> tuple[str, list[Path]]:
    """Returns the text with links between the paths of the site, and the files that it links to."""
    targets: list[Path] = []

    def replace(link: re.Match[str]) -> str:
        if link["target"] is None or not (target := (source.parent / link["target"]).resolve()).exists():
            return link[0]  # MkDocs reports a missing target.
        targets.append(target)
        return "](" + os.path.relpath(site_path(target), os.path.dirname(site_path(source)) or ".")

    return LINK.sub(replace, markdown), targets


def as_markdown(source: Path) -> str:
    if source.suffix == ".md":
        return source.read_text(encoding="utf-8")
    head = f"---\nsearch:\n  exclude: true\n---\n# {source.name}\n\nThis is `{source.relative_to(ROOT)}` in the repository.\n\n"
    if source.is_dir():
        return head + listing(source)
    content = source.read_bytes()
    if len(content) > MAX_SHOWN_BYTES or b"\0" in content:
        return head
    return f"{head}````{source.suffix[1:] or 'text'}\n{content.decode(errors='replace')}\n````\n"


def listing(directory: Path) -> str:
    def is_source(name: Path) -> bool:
        return not any(part in BUILD_OUTPUT or part.startswith(".") for part in name.parts)

    names = sorted(filter(is_source, (file.relative_to(directory) for file in directory.rglob("*") if file.is_file())))
    if len(names) > MAX_LINKED_FILES:
        return "".join(f"- `{name}`\n" for name in sorted({name.parts[0] for name in names}))
    return "".join(f"- [{name}]({directory.name}/{name})\n" for name in names)
