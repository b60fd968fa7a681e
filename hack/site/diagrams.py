"""Serves Mermaid from the site itself. The theme would otherwise load it from a CDN."""

import os

from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File
from mkdocs.utils import get_relative_url

SCRIPT = "assets/javascripts/mermaid.js"


def on_files(files, config):
    if "MERMAID" not in os.environ:
        raise PluginError("MERMAID does not name Mermaid's script; build the site with make docs")
    files.append(File.generated(config, SCRIPT, abs_src_path=os.environ["MERMAID"]))


def on_post_page(output, page, **_):
    if '<pre class="mermaid">' not in output:
        return output
    # The script is large, so only pages with a diagram load it. It must run before the theme's script.
    return output.replace("</main>", f'</main><script src="{get_relative_url(SCRIPT, page.url)}"></script>', 1)
