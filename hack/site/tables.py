"""Prepares tables for narrow screens, together with theme/assets/manual.css."""

import html
import itertools
import re


def on_post_page(output, **_):
    return re.sub(r"(?s)<table\b.*?</table>", lambda m: prepare(m[0]), output)


def prepare(table):
    headings = re.findall(r"<th\b[^>]*>(.*?)</th>", table)
    columns = itertools.cycle(html.escape(html.unescape(re.sub(r"<.*?>", "", h))) for h in headings)
    table = re.sub(r"<td\b", lambda _: f'<td data-column="{next(columns, "")}"', table)
    return re.sub(r"<code>([^<]*)</code>", lambda m: f"<code>{breakable(m[1])}</code>", table)


def breakable(code):
    # In a table, GitHub needs a backslash before a pipe, and MkDocs would show the backslash.
    return re.sub(r"[._/]", r"\g<0><wbr>", code.replace(r"\|", "|"))
