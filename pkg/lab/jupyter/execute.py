"""Executes one notebook in a fresh kernel; run by faultline, not by hand.

usage: execute.py NOTEBOOK KERNEL SECONDS TRY_CONTROLS

Reports to file descriptor 3, one JSON object a line:
  {"begin": i, "of": n}         cell i (of all cells, from 0) starts
  {"failed": i, "reason": ...}  it failed, with its "outputs" and the "notebook" so far; nothing follows
  {"problem": ...}              no cell is to blame; nothing follows
  {"notebook": {...}}           all is done
"""

import asyncio
import json
import os
import queue
import re
import signal
import sys
import tempfile
from typing import Any

import nbformat
from jupyter_client.asynchronous.client import AsyncKernelClient
from jupyter_client.manager import AsyncKernelManager
from nbclient import NotebookClient
from nbclient.exceptions import CellTimeoutError, DeadKernelError
from traitlets.config import Config

CONTROL = "application/vnd.faultline.control+json"
OUT_OF_DATE = "faultline_out_of_date"  # the lab's mark on a cell whose outputs are older than its code
CARRIED = "faultline_carried"  # a cell's copy of an earlier part of the project

channel = os.fdopen(3, "w", encoding="utf-8")


def report(**event: Any) -> None:
    channel.write(json.dumps(event) + "\n")
    channel.flush()


def failure(cell: nbformat.NotebookNode) -> str:
    for output in cell.outputs:
        if output.output_type == "error":
            return f"{output.ename}: {output.evalue}"
    return ""


async def try_controls(client: NotebookClient, cell: nbformat.NotebookNode, cell_id: str, seconds: int) -> str:
    """Repeats the cell that has just run with its controls at their extremes, and returns the first failure."""
    shown = [output.get("data", {}) for output in cell.outputs]
    controls = [json.loads(data[CONTROL]) for data in shown if CONTROL in data]
    ends = [{c["label"]: c["options"][end] for c in controls} for end in (0, -1) if len(controls) > 1]
    for c in controls:
        options = c["options"] if c["kind"] == "choice" else [c["options"][0], c["options"][-1]]
        if c.get("die"):
            options = ["1"]
        elif c["kind"] == "text":
            options = ["", '<b>"é" & 漢</b>']
        ends += [{c["label"]: option} for option in options if option != c["options"][c["chosen"]]]
    kernel = client.kc
    assert isinstance(kernel, AsyncKernelClient)  # for the type checker: it is
    for values in ends:
        kernel.shell_channel.send(kernel.session.msg("faultline_repeat_request", {"cell": cell_id, "values": values}))
        try:
            reply = (await kernel.get_shell_msg(timeout=seconds))["content"]
        except queue.Empty:
            reply = {"status": "error", "evalue": f"still running after {seconds} seconds"}
        if reply["status"] != "ok":
            why = re.sub(r"\x1b\[[\d;]*m", "", reply.get("evalue", reply["status"]))
            return f"with {', '.join(f'{label} at {option}' for label, option in values.items())}: {why}"
    return ""


def send_text(client: NotebookClient, index: int, folder: str) -> None:
    """Makes the request to run a cell carry the notebook's text, as the lab's requests do."""
    cells = [
        {
            "id": str(i),
            "cell_type": cell.cell_type,
            "source": cell.source if cell.cell_type == "code" or "nbgrader" in cell.metadata else "",
            "execution_count": "*",
            "metadata": {key: cell.metadata.get(key) for key in ("nbgrader", CARRIED)},
        }
        for i, cell in enumerate(client.nb.cells)
    ]
    text = {"cells": cells, "metadata": {"faultline": client.nb.metadata.get("faultline")}, "folder": folder}
    assert client.kc  # for the type checker: it is there
    client.kc.session.metadata = {"cellId": str(index), "faultlineNotebook": text}


async def run(path: str, kernel: str, seconds: int, sockets: str, controls: bool) -> None:
    notebook = nbformat.read(path, as_version=4)
    folder = os.path.dirname(os.path.abspath(path))
    client = NotebookClient(
        notebook,
        kernel_name=kernel,
        timeout=seconds,
        startup_timeout=60,
        allow_errors=True,
        record_timing=False,
        # Ports are picked before the kernel opens them: another program may be quicker.
        config=Config(KernelManager={"transport": "ipc", "ip": os.path.join(sockets, "kernel")}),
        resources={"metadata": {"path": folder}},
    )
    async with client.async_setup_kernel():
        manager, task = client.km, asyncio.current_task()
        assert isinstance(manager, AsyncKernelManager) and task  # for the type checker: they are
        stop_on_signals(task)
        for index, cell in enumerate(notebook.cells):
            if cell.cell_type != "code" or not cell.source.strip():
                continue
            report(begin=index, of=len(notebook.cells))
            send_text(client, index, folder)
            cell.metadata.pop(OUT_OF_DATE, None)
            reason = ""
            try:
                await client.async_execute_cell(cell, index)
                if "raises-exception" not in cell.metadata.get("tags", []):
                    reason = failure(cell)
                if controls and not reason:
                    reason = await try_controls(client, cell, str(index), seconds)
            except CellTimeoutError:
                await manager.shutdown_kernel(now=True)
                reason = f"still running after {seconds} seconds, the limit for a cell"
            except DeadKernelError:
                reason = "the kernel died"
            except asyncio.CancelledError:
                await manager.shutdown_kernel(now=True)
                raise
            if reason:
                report(failed=index, reason=reason, outputs=cell.outputs, notebook=notebook)
                return
    report(notebook=notebook)


def stop_on_signals(task: asyncio.Task[Any]) -> None:
    for number in (signal.SIGINT, signal.SIGTERM):
        asyncio.get_running_loop().add_signal_handler(number, task.cancel)


async def main() -> None:
    try:
        with tempfile.TemporaryDirectory(prefix="faultline-") as sockets:
            await run(sys.argv[1], sys.argv[2], int(sys.argv[3]), sockets, sys.argv[4] == "true")
    except asyncio.CancelledError:
        report(problem="interrupted")
    except Exception as err:  # noqa: BLE001 (faultline tells of it, whatever it is)
        report(problem=f"{type(err).__name__}: {err}")


asyncio.run(main())
