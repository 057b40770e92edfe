"""What File > Save and Export makes of a notebook: a page, a PDF of it, or Markdown."""

from __future__ import annotations

import copy
import mimetypes
import os
import re
import secrets
import shutil
import subprocess
import sys
import tempfile
from base64 import b64encode
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

from bs4 import BeautifulSoup, Tag
from nbconvert.exporters import HTMLExporter, MarkdownExporter
from nbformat import NotebookNode, from_dict
from traitlets import default

PROGRAMS = (
    "chromium", "google-chrome", "google-chrome-stable", "chromium-browser",
    "microsoft-edge", "microsoft-edge-stable", "brave-browser", "brave",
)  # fmt: skip
MAC_APPS = ("Google Chrome", "Chromium", "Microsoft Edge", "Brave Browser")
PRINT_SECONDS = 120

CHARTS = "application/vnd.faultline.echarts+json"
ECHARTS = Path(sys.prefix, "share/jupyter/labextensions/faultline-charts/static/echarts")
# The extension for 3D charts is absent, because it needs eval and draws no SVG.
EXTRAS = {"liquidfill": "echarts-liquidfill.min.js", "wordcloud": "echarts-wordcloud.min.js", "world": "world.json"}

MATHJAX = ECHARTS / "tex-svg-full.js"
MATHJAX_SETTINGS = r"""MathJax = {
  tex: {inlineMath: [["$", "$"], ["\\(", "\\)"]], tags: "ams"},
  options: {enableMenu: false},
  startup: {elements: [".faultline-formulas"]},
};"""
FORMULA = re.compile(r"\$.+\$|\\\(|\\\[|\\begin\{", re.DOTALL)
ATTACHMENT = re.compile(r"""(?<=[("'])attachment:([^)"'\s]+)""")

SCRIPT = re.compile(r"<script\b(.*?</script\s*>)?", re.IGNORECASE | re.DOTALL)
NO_SCRIPT = "<p class=faultline-missing>A script is left out, because an export runs none.</p>"
NO_MATHJAX = "Formulas are not typeset: start Faultline again with a network connection, and repeat the export."
NO_DIAGRAM = "A Mermaid diagram is missing, because an export cannot draw it. This is its source:"

OUT_OF_DATE = "<p class=faultline-missing><b>Out of date.</b> The code has changed since this cell was run.</p>"

PRINT_YOURSELF = "export the notebook as HTML, open that file and print it."
NO_BROWSER = (
    "The computer that runs JupyterLab has no Chromium, Chrome, Edge or Brave to print a PDF with. "
    f"Install one, or {PRINT_YOURSELF}"
)


class PageExporter(HTMLExporter):
    """Writes HTML that is complete without the network, in colours of its language, and runs no script of the notebook."""

    printed = False

    @default("template_name")
    def _template_name_default(self) -> str:
        return "faultline"

    @default("template_extension")
    def _template_extension_default(self) -> str:
        return ".html.j2"

    def default_filters(self) -> Iterator[tuple[str, Any]]:
        yield from super().default_filters()  # type: ignore[no-untyped-call]
        yield "without_scripts", lambda html: SCRIPT.sub(NO_SCRIPT, html)

    def from_notebook_node(
        self, nb: NotebookNode, resources: dict[str, Any] | None = None, **kw: Any
    ) -> tuple[Any, dict[str, Any]]:
        # The menu asks for sanitising, which shows headings and folds as tags. The page's policy stops scripts instead.
        if self.template_name == "faultline":  # other templates have no policy
            self.sanitize_html = self.config.HTMLExporter.get("sanitize_html", False)  # set by --sanitize-html
        self.embed_images = False  # nbconvert would embed any kind of file
        nb = with_notes(nb)
        language = nb.metadata.setdefault("language_info", {})
        language.setdefault("name", nb.metadata.get("kernelspec", {}).get("language") or "go")
        language["pygments_lexer"] = language.get("pygments_lexer") or language["name"]  # the default is Python
        for cell in nb.cells:
            if cell.cell_type == "markdown":
                cell.source = with_attachments(cell)
        nonce = secrets.token_hex(16)
        ours = {"faultline_nonce": nonce, "faultline_scripts": chart_scripts(nb), "faultline_printed": self.printed}
        page, resources = super().from_notebook_node(nb, {**(resources or {}), **ours}, **kw)
        soup = BeautifulSoup(page, "html.parser")
        stand_alone(soup, resources["metadata"].get("path", ""), self.printed)
        typeset(soup, nonce)
        return str(soup), resources


class PrintExporter(PageExporter):
    """Has a browser print the page, as the browser's own Print does."""

    output_mimetype = "application/pdf"
    printed = True

    @default("file_extension")
    def _file_extension_default(self) -> str:
        return ".pdf"

    def from_notebook_node(
        self, nb: NotebookNode, resources: dict[str, Any] | None = None, **kw: Any
    ) -> tuple[Any, dict[str, Any]]:
        browser = find_browser()
        if browser is None:
            raise RuntimeError(NO_BROWSER)
        page, resources = super().from_notebook_node(nb, resources, **kw)
        return print_page(browser, page), resources


class TextExporter(MarkdownExporter):
    """Writes Markdown that says which outputs are out of date."""

    def from_notebook_node(
        self, nb: NotebookNode, resources: dict[str, Any] | None = None, **kw: Any
    ) -> tuple[Any, dict[str, Any]]:
        return super().from_notebook_node(with_notes(nb), resources, **kw)


def with_notes(nb: NotebookNode) -> NotebookNode:
    """Return a copy of the notebook with a note above the outputs that the lab has marked as out of date."""
    nb = copy.deepcopy(nb)
    for cell in nb.cells:
        mark = cell.metadata.get("faultline_out_of_date")
        # Another count means that the cell has since been run outside the lab.
        if cell.get("outputs") and isinstance(mark, dict) and mark.get("count") == cell.execution_count:
            output = {"output_type": "display_data", "data": {"text/html": OUT_OF_DATE}, "metadata": {}}
            cell.outputs.insert(0, from_dict(output))
    return nb


def chart_scripts(nb: NotebookNode) -> list[str]:
    """Return the scripts that draw the notebook's go-echarts charts, or none if ECharts is not needed or installed."""
    outputs = [output.get("data", {}) for cell in nb.cells for output in cell.get("outputs", [])]
    charts = "".join(str(data.get(CHARTS, "")) for data in outputs)
    library = [ECHARTS / "echarts.min.js", ECHARTS / "v5.js"]
    if not charts or not all(file.is_file() for file in library):
        return []
    extras = [ECHARTS / name for need, name in EXTRAS.items() if f'"{need}"' in charts and (ECHARTS / name).is_file()]
    scripts = []
    for file in [*library, *extras, Path(__file__).with_suffix(".js")]:
        text = file.read_text(encoding="utf-8")
        scripts.append(f'echarts.registerMap("{file.stem}", {text})' if file.suffix == ".json" else text)
    return scripts


def find_browser() -> str | None:
    """Return the path of a browser that prints without a window."""
    apps = [f"{root}/Applications/{app}.app/Contents/MacOS/{app}" for app in MAC_APPS for root in ("", Path.home())]
    return next(filter(None, map(shutil.which, [*PROGRAMS, *apps])), None)


def with_attachments(cell: NotebookNode) -> str:
    """Return a text cell's source with its pasted pictures. nbconvert omits those in tags, and fails if one is gone."""

    def address(match: re.Match[str]) -> str:
        for kind, content in cell.get("attachments", {}).get(unquote(match[1]), {}).items():
            return f"data:{kind};base64,{''.join(content.split())}"
        return match[1]

    return ATTACHMENT.sub(address, cell.source)


def stand_alone(soup: BeautifulSoup, folder: str, printed: bool) -> None:
    """Put image files into the page, keep no link to other files, and name what the page cannot show."""
    for element in soup.select("img, audio, video, iframe, embed, object"):
        source = str((element.select_one("source") or element).get("src") or element.get("data", ""))
        is_image = element.name == "img"
        if is_image and source.startswith("data:") or is_absolute(source) and not printed:
            continue
        if is_image and (image := read_image(folder, source)):
            element["src"] = image
            del element["srcset"]
        else:
            what = "A picture" if is_image else f"An element <{element.name}>"
            element.replace_with(note(soup, f"{what} is missing: {unquote(source)[:120]}"))
    if printed:  # Paper cannot be unfolded, but a quiz must not give away its answers.
        for fold in soup.select("details:not(.faultline-quiz-fallback *)"):
            fold["open"] = ""
    for diagram in soup.select("div.jp-Mermaid"):
        diagram.insert_before(note(soup, NO_DIAGRAM))
    for link in soup.select("a[href]:not([href^='#'])"):
        if not is_absolute(str(link["href"])):
            del link["href"]


def is_absolute(address: str) -> bool:
    return re.match(r"https?:|mailto:|data:", address, re.IGNORECASE) is not None


def read_image(folder: str, address: str) -> str | None:
    """Return a data URL of the file at this address, or None unless that is an image."""
    with suppress(OSError, ValueError):
        file = Path(folder, unquote(urlsplit(address).path)).resolve()
        kind = mimetypes.guess_type(file.name)[0] or ""
        if not is_absolute(address) and kind.startswith("image/") and file.is_file():
            return f"data:{kind};base64,{b64encode(file.read_bytes()).decode()}"
    return None


def typeset(soup: BeautifulSoup, nonce: str) -> None:
    """Add MathJax to a page with formulas, or a note if it is not installed."""
    texts = [text for text in soup.select(".jp-RenderedHTMLCommon, .jp-RenderedLatex") if has_formula(text)]
    for text in texts:
        text["class"] = " ".join([*text.get_attribute_list("class"), "faultline-formulas"])
    if texts and MATHJAX.is_file():
        script = soup.new_tag("script", nonce=nonce, string=MATHJAX_SETTINGS + MATHJAX.read_text(encoding="utf-8"))
        soup.select("head")[0].append(script)
    elif texts:
        texts[0].insert(0, note(soup, NO_MATHJAX))


def has_formula(text: Tag) -> bool:
    return any(not found.find_parent(["pre", "code"]) for found in text.find_all(string=FORMULA))


def note(soup: BeautifulSoup, text: str) -> Tag:
    return soup.new_tag("span", attrs={"class": "faultline-missing"}, string=text)


def print_page(browser: str, page: str) -> bytes:
    """Return the page as a PDF."""
    # A browser from the snap store sees neither /tmp nor hidden folders.
    place = Path.home() if "/snap/" in browser else None
    with tempfile.TemporaryDirectory(prefix="faultline-print-", dir=place, ignore_cleanup_errors=True) as name:
        folder = Path(name)
        source, result = folder / "page.html", folder / "page.pdf"
        source.write_text(page, encoding="utf-8")
        command = [
            browser, "--headless", "--disable-gpu", "--no-first-run", f"--user-data-dir={folder / 'profile'}",
            "--disable-background-networking", "--disable-component-update", "--disable-sync",
            "--virtual-time-budget=1000",  # lets the timers of a chart fire before the page is printed
            "--no-pdf-header-footer", "--generate-pdf-document-outline", f"--print-to-pdf={result}", source.as_uri(),
        ]  # fmt: skip
        if os.geteuid() == 0:  # root's browser does not start otherwise
            command.insert(1, "--no-sandbox")
        try:
            subprocess.run(command, capture_output=True, timeout=PRINT_SECONDS, check=True)
            return result.read_bytes()
        except (subprocess.SubprocessError, OSError) as problem:
            raise RuntimeError(f"{browser} {failure(problem)}. Instead, {PRINT_YOURSELF}") from problem


def failure(problem: Exception) -> str:
    """Return what the browser did instead of printing."""
    if isinstance(problem, subprocess.TimeoutExpired):
        return f"did not finish printing within {PRINT_SECONDS} seconds"
    if isinstance(problem, subprocess.CalledProcessError):
        last = problem.stderr.decode(errors="replace").strip().rpartition("\n")[2][:300]
        return f"ended with status {problem.returncode}" + (f" ({last})" if last else "")
    return f"wrote no PDF ({problem})"
