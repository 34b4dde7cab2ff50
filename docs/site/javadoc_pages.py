"""A MkDocs hook that adds the Javadoc to the site, and links the first mention of a type on a page to its Javadoc."""

import re
from collections import Counter
from functools import cache
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page
from mkdocs.utils import get_relative_url

JAVADOC = Path(__file__).resolve().parents[2] / "target/reports/apidocs"
MENTION = re.compile(r"(?s)<(a|pre|h\d)\b.*?</\1>|<code>(?P<type>[A-Z]\w+)(?:[.&][^<]*)?</code>")

# Other pages also mention internal classes and those of other products, whose names may be the same.
USER_PAGES = ("tutorials/", "concepts/", "guides/")


def on_files(files: Files, config: MkDocsConfig) -> None:
    for file in JAVADOC.rglob("*.*"):
        if file.is_file() and file.suffix not in (".xml", ".sh"):
            # The licenses of the Javadoc's scripts are copied as text, so that they do not become pages.
            name = re.sub(r"\.md$", ".txt", file.relative_to(JAVADOC).as_posix())
            if file.suffix == ".html":
                files.append(File.generated(config, f"api/{name}", content=with_anchors(file.read_text(encoding="utf-8"))))
            else:
                files.append(File.generated(config, f"api/{name}", abs_src_path=str(file)))


def with_anchors(html: str) -> str:
    """Adds the anchors for a record's undocumented type parameters, which the Javadoc tool links to but does not write."""
    title = re.search(r'<h1 title="Record[^>]*>[^<]*&lt;(.*?)&gt;</h1>', html)
    if not title:
        return html
    ids = [f'id="type-param-{name}"' for name in re.findall(r"(?:^|,)\s*(?:<wbr>)?(\w+)", title[1])]
    return html.replace(title[0], "".join(f"<span {each}></span>" for each in ids if each not in html) + title[0])


def on_page_content(html: str, page: Page, **_: object) -> str:
    unlinked = dict(types())

    def replace(mention: re.Match[str]) -> str:
        url = unlinked.pop(mention["type"], None)
        return f'<a href="{get_relative_url(url, page.url)}">{mention[0]}</a>' if url else mention[0]

    return MENTION.sub(replace, html) if page.file.src_uri.startswith(USER_PAGES) else html


@cache
def types() -> dict[str, str]:
    """Returns the address of each type whose simple name is unique."""
    pages = list(JAVADOC.glob("io/**/[A-Z]*.html"))
    counts = Counter(file.stem for file in pages)
    return {file.stem: f"api/{file.relative_to(JAVADOC).as_posix()}" for file in pages if counts[file.stem] == 1}
