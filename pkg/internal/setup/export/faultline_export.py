"""What File > Save and Export makes of a notebook: a page, or a PDF of it."""

from __future__ import annotations

import copy
import mimetypes
import os
import shutil
import subprocess
import tempfile
from base64 import b64encode
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

from bs4 import BeautifulSoup
from nbconvert.exporters import HTMLExporter
from nbformat import NotebookNode
from traitlets import default

PROGRAMS = (
    "chromium", "google-chrome", "google-chrome-stable", "chromium-browser",
    "microsoft-edge", "microsoft-edge-stable", "brave-browser", "brave",
)  # fmt: skip
MAC_APPS = ("Google Chrome", "Chromium", "Microsoft Edge", "Brave Browser")
PRINT_SECONDS = 120

# In the printed page no script runs, and nothing is fetched.
PRINT_HEAD = """<head>
<meta http-equiv="Content-Security-Policy"
 content="default-src 'none'; img-src data:; font-src data:; style-src 'unsafe-inline'">
<style>@page { size: A4; }</style>"""

NO_BROWSER = """\
the computer that runs JupyterLab has no Chromium, Chrome, Edge or Brave to print a PDF with:
install one, or choose File > Print in JupyterLab and save as PDF there, which gives the same"""
NOT_PRINTED = "{} did not print the page:\nchoose File > Print in JupyterLab and save as PDF there"


class PageExporter(HTMLExporter):
    """Writes HTML that is complete without the network, in colours of its language."""

    @default("template_name")
    def _template_name_default(self) -> str:
        return "faultline"

    @default("template_extension")
    def _template_extension_default(self) -> str:
        return ".html.j2"

    def from_notebook_node(
        self, nb: NotebookNode, resources: dict[str, Any] | None = None, **kw: Any
    ) -> tuple[Any, dict[str, Any]]:
        nb = copy.deepcopy(nb)
        language = nb.metadata.setdefault("language_info", {})
        if not language.get("pygments_lexer"):  # nbconvert would take it for Python
            kernel = nb.metadata.get("kernelspec", {})
            language["pygments_lexer"] = language.get("name") or kernel.get("language") or "go"
        return super().from_notebook_node(nb, resources, **kw)


class PrintExporter(PageExporter):
    """Has a browser print the page, as the browser's own Print does."""

    output_mimetype = "application/pdf"

    @default("file_extension")
    def _file_extension_default(self) -> str:
        return ".pdf"

    def from_notebook_node(
        self, nb: NotebookNode, resources: dict[str, Any] | None = None, **kw: Any
    ) -> tuple[Any, dict[str, Any]]:
        browser = find_browser()
        if browser is None:
            raise RuntimeError(NO_BROWSER)
        page, resources = super().from_notebook_node(nb, {**(resources or {}), "faultline_printed": True}, **kw)
        folder = resources["metadata"].get("path", "")
        return print_page(browser, stand_alone(page, folder)), resources


def find_browser() -> str | None:
    """Return the path of a browser that prints without a window."""
    apps = [f"{root}/Applications/{app}.app/Contents/MacOS/{app}" for app in MAC_APPS for root in ("", Path.home())]
    return next(filter(None, map(shutil.which, [*PROGRAMS, *apps])), None)


def stand_alone(page: str, folder: str) -> str:
    """Put images from the notebook's folder into the page, and keep no link to its other files."""
    soup = BeautifulSoup(page, "html.parser")
    for image in soup.select("img[src]"):
        source = urlsplit(str(image["src"]))
        file = Path(folder, unquote(source.path))
        if not source.scheme and file.is_file():
            kind = mimetypes.guess_type(file.name)[0]
            image["src"] = f"data:{kind};base64,{b64encode(file.read_bytes()).decode()}"
    for link in soup.select("a[href]"):
        target = urlsplit(str(link["href"]))
        if not target.scheme and target.path:
            del link["href"]
    return str(soup)


def print_page(browser: str, page: str) -> bytes:
    """Return the page as a PDF."""
    # A browser from the snap store sees neither /tmp nor hidden folders.
    place = Path.home() if "/snap/" in browser else None
    with tempfile.TemporaryDirectory(prefix="faultline-print-", dir=place, ignore_cleanup_errors=True) as name:
        folder = Path(name)
        source, result = folder / "page.html", folder / "page.pdf"
        source.write_text(page.replace("<head>", PRINT_HEAD, 1), encoding="utf-8")
        command = [
            browser, "--headless", "--disable-gpu", "--no-first-run", f"--user-data-dir={folder / 'profile'}",
            "--disable-background-networking", "--disable-component-update", "--disable-sync",
            "--no-pdf-header-footer", "--generate-pdf-document-outline", f"--print-to-pdf={result}", source.as_uri(),
        ]  # fmt: skip
        if os.geteuid() == 0:  # root's browser does not start otherwise
            command.insert(1, "--no-sandbox")
        try:
            subprocess.run(command, capture_output=True, timeout=PRINT_SECONDS, check=True)
            return result.read_bytes()
        except (subprocess.SubprocessError, OSError) as problem:
            raise RuntimeError(NOT_PRINTED.format(browser)) from problem
