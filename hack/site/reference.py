"""Fits the generated reference into the site.

The pages of the kinds join the navigation. Search finds kinds and field names, but not the
fields' descriptions, which would swamp the guides.
"""

import re
from pathlib import Path

INDEX = "reference.md"
FOLDER = "reference/"


def on_config(config):
    index = Path(config.docs_dir, INDEX).read_text(encoding="utf-8")
    pages = re.findall(rf"\]\(({FOLDER}[^)#]+)\)", index)
    section(section(config.nav, "Reference"), "Kinds").extend(pages)


def section(nav, title):
    return next(item[title] for item in nav if isinstance(item, dict) and title in item)


def on_page_markdown(markdown, page, **_):
    if page.file.src_uri.startswith(FOLDER):
        page.meta["search"] = {"boost": 0.2}
        # The wide tables need the room, and the page has its own links to its sections.
        page.meta["hide"] = ["toc"]
    return markdown


def on_page_content(html, page, **_):
    if page.file.src_uri.startswith(FOLDER):
        return re.sub(r"(?s)<table>(.*?)</table>", index_only_field_names, html)
    return html


def index_only_field_names(table):
    paths = re.findall(r"<tr>\s*<td><code>(.*?)</code>", table[1])
    names = ", ".join(dict.fromkeys(path.rpartition(".")[2] for path in paths))
    return f"<table data-search-exclude>{table[1]}</table><p hidden>{names}</p>"
