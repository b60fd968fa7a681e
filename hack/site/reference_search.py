"""Keeps the generated reference, which is longer than all guides together, from swamping search.

Search finds the reference's kinds and field names, but not the fields' descriptions.
"""

import re

REFERENCE = "reference.md"


def on_page_markdown(markdown, page, **_):
    if page.file.src_uri == REFERENCE:
        page.meta["search"] = {"boost": 0.2}
        # The wide tables need the room, and the page starts with its own list of kinds.
        page.meta["hide"] = ["toc"]
    return markdown


def on_page_content(html, page, **_):
    if page.file.src_uri != REFERENCE:
        return html
    return re.sub(r"(?s)<table>(.*?)</table>", index_only_field_names, html)


def index_only_field_names(table):
    paths = re.findall(r"<tr>\s*<td><code>(.*?)</code>", table[1])
    names = ", ".join(dict.fromkeys(path.rpartition(".")[2] for path in paths))
    return f"<table data-search-exclude>{table[1]}</table><p hidden>{names}</p>"
