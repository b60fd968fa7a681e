"""Makes Markdown that is written for GitHub work on the site.

The README and the specification become pages, headings get GitHub's anchors, and a link to
any other file outside docs/ leads to the repository.
"""

import html
import logging
import posixpath
import re
from collections import Counter
from pathlib import Path

from mkdocs.structure.files import File

ROOT = Path(__file__).resolve().parents[2]
SPECIFICATION = "specification.md"
# The files outside docs/ that the site includes, and the name of each one's page.
INCLUDED = {"README.md": "index.md", "test/contract/SPECIFICATION.md": SPECIFICATION}
SOURCES = {name: source for source, name in INCLUDED.items()}

FENCED = r"^[ \t]*```(?s:.*?)^[ \t]*```"
# Code is matched first, so that text in code never counts as a link or a heading.
LINK = re.compile(FENCED + r"|``.*?``|`[^`\n]*`|\]\(([^)\s]+)\)", re.M)
HEADING = re.compile(FENCED + r"|^#{1,6} +(.*)", re.M)
# GitHub starts a list directly after a line of text, and MkDocs only after a blank line.
LIST_AFTER_TEXT = re.compile(FENCED + r"|^(\w.*:)\n(?=- )", re.M)

log = logging.getLogger("mkdocs.hooks")


def on_files(files, config):
    for source, name in INCLUDED.items():
        files.append(File.generated(config, name, abs_src_path=str(ROOT / source)))


def on_page_markdown(markdown, page, config, **_):
    source = SOURCES.get(page.file.src_uri, "docs/" + page.file.src_uri)
    if page.file.src_uri == SPECIFICATION:
        # The specification mentions every subject, and must not push the tasks out of the first results.
        page.meta["search"] = {"boost": 0.3}
    config.mdx_configs["toc"]["slugify"] = anchor_namer()
    # MkDocs takes the title from the first element, which must not be a comment for the tests.
    markdown = re.sub(r"\A(\s*<!--.*-->\n)+", "", markdown)
    markdown = LIST_AFTER_TEXT.sub(lambda m: m[0] + "\n" if m[1] else m[0], markdown)
    return LINK.sub(lambda m: f"]({site_link(source, m[1], config.repo_url)})" if m[1] else m[0], markdown)


def anchor_namer():
    """Returns a function that names the headings of one page as GitHub does."""
    seen = Counter()

    def name(heading, separator="-"):
        anchor = re.sub(r"[^\w\- ]", "", html.unescape(heading).strip().lower()).replace(" ", separator)
        repeats = seen[anchor]
        seen[anchor] += 1
        return f"{anchor}-{repeats}" if repeats else anchor

    return name


def anchors(file):
    name = anchor_namer()
    return {name(heading) for heading in HEADING.findall(file.read_text(encoding="utf-8")) if heading}


def site_link(source, link, repo_url):
    """Translates a link in the file source, and checks the links that MkDocs cannot check."""
    if re.match(r"[a-z]+:|[#/]", link):
        return link
    relative, hash_sign, anchor = link.partition("#")
    path = posixpath.normpath(posixpath.join(posixpath.dirname(source), relative))
    file, fragment = ROOT / path, hash_sign + anchor
    folder = "docs" if source in INCLUDED else posixpath.dirname(source)
    if path in INCLUDED:
        return posixpath.relpath("docs/" + INCLUDED[path], folder) + fragment
    if path.startswith("docs/") and not file.is_dir():
        return posixpath.relpath(path, folder) + fragment

    if path.startswith("..") or not file.exists():
        log.warning("%s links to %s, which is not in the repository", source, link)
    elif anchor and file.suffix == ".md" and anchor not in anchors(file):
        log.warning("%s links to %s, but %s has no such heading", source, link, path)
    return f"{repo_url}/{'tree' if file.is_dir() else 'blob'}/main/{path}{fragment}"
