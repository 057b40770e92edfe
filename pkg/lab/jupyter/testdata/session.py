"""A kernel for tests: one JSON request a line on stdin, one answer on stdout.

usage: session.py KERNEL FOLDER
"""

import contextlib
import json
import os
import queue
import re
import sys
import tempfile
import time
from collections.abc import Iterable
from datetime import UTC, datetime
from typing import Any

from jupyter_client.blocking import BlockingKernelClient as Client
from jupyter_client.manager import KernelManager

out = os.fdopen(os.dup(1), "w")
os.dup2(2, 1)  # what the kernel prints must not mix with the answers


def answer(**fields: Any) -> None:
    out.write(json.dumps(fields) + "\n")
    out.flush()


def shown(message: dict[str, Any]) -> str:
    """What a reader sees of a message, as a line that begins with its kind; "" for the rest."""
    content = message["content"]
    match message["msg_type"]:
        case "stream":
            return f"{content['name']}: {content['text']}"
        case "error":
            return "error: " + re.sub(r"\x1b\[[0-9;]*m", "", "\n".join(content["traceback"]))
        case "display_data" | "update_display_data":
            return f"shown: {' '.join(sorted(content['data']))}\n{content['data'].get('text/plain', '')}"
    return ""


def send(
    client: Client,
    code: str,
    cell: str,
    deleted: list[str],
    allow_stdin: bool = False,
    date: str = "",
    notebook: dict[str, Any] | None = None,
) -> str:
    """Asks for an execution as JupyterLab does: the cell's id is in the metadata."""
    content = {
        "code": code,
        "silent": False,
        "store_history": True,
        "user_expressions": {},
        "allow_stdin": allow_stdin,
        "stop_on_error": True,
    }
    metadata = {"cellId": cell, "deletedCells": deleted, "faultlineNotebook": notebook} if cell else {}
    message = client.session.msg("execute_request", content, metadata=metadata)
    if date:
        message["header"]["date"] = datetime.now(UTC).strftime(date)
    client.shell_channel.send(message)
    return message["header"]["msg_id"]


def gather(client: Client, request: str, patience: int = 120) -> dict[str, Any]:
    """Waits for the end of an execution, which may be silent for patience seconds."""
    start, outputs, displays = time.perf_counter(), [], []
    while True:
        message = client.get_iopub_msg(timeout=patience)
        if message["parent_header"].get("msg_id") != request:
            continue
        if message["msg_type"] == "status" and message["content"]["execution_state"] == "idle":
            break
        if text := shown(message):
            outputs.append(text)
        if message["msg_type"] in ("display_data", "execute_result"):
            displays.extend(str(form) for form in message["content"]["data"].values())
    seconds = time.perf_counter() - start
    while (reply := client.get_shell_msg(timeout=60))["parent_header"].get("msg_id") != request:
        pass
    text = "".join(output.split(" ", 1)[1] for output in outputs)
    status = reply["content"]["status"]
    return {"status": status, "text": text, "outputs": outputs, "displays": displays, "seconds": seconds}


def execute(
    client: Client,
    code: str,
    cell: str = "",
    deleted: Iterable[str] = (),
    typed: str = "",
    date: str = "",
    patience: int = 120,
    notebook: dict[str, Any] | None = None,
) -> dict[str, Any]:
    """Runs a cell, and answers its request for input with typed. The date is a format for strftime."""
    request = send(client, code, cell, list(deleted), bool(typed), date, notebook)
    prompts = []
    while typed and not prompts and not client.shell_channel.msg_ready():
        try:
            asked = client.get_stdin_msg(timeout=0.1)
        except queue.Empty:
            continue
        if asked["parent_header"].get("msg_id") != request:
            continue
        prompts.append("prompt: {prompt!r}, password: {password}\n".format(**asked["content"]))
        time.sleep(0.1)  # GoNB loses an answer that comes immediately
        client.input(typed)
    result = gather(client, request, patience)
    return {**result, "outputs": prompts + result["outputs"]}


def interrupt(client: Client, code: str) -> dict[str, Any]:
    """Runs a cell, and presses Stop as soon as it has printed the word "go"."""
    request, printed = send(client, code, "", []), ""
    while "go" not in printed.split():
        message = client.get_iopub_msg(timeout=120)
        if message["parent_header"].get("msg_id") != request:
            continue
        printed += shown(message)
        if message["content"].get("execution_state") == "idle":
            return {"status": "not interrupted", "text": printed}
    exchange(client, "control interrupt_request {}")
    result = gather(client, request)
    return {**result, "text": printed + result["text"]}


def exchange(client: Client, code: str) -> dict[str, Any]:
    """Sends "CHANNEL TYPE JSON", and returns the content of the reply on that channel as text."""
    name, kind, content = code.split(" ", 2)
    channel, request = getattr(client, name + "_channel"), client.session.msg(kind, json.loads(content))
    channel.send(request)
    try:
        while (reply := channel.get_msg(timeout=20))["parent_header"].get("msg_id") != request["header"]["msg_id"]:
            pass
    except queue.Empty:
        return {"status": "no reply"}
    return {"status": reply["content"]["status"], "text": json.dumps(reply["content"], sort_keys=True)}


def statuses(client: Client, code: str, during: str = "") -> dict[str, Any]:
    """Sends "CHANNEL TYPE", and lists the statuses until its "idle". If a cell is given, the
    request is sent once that has printed, and the list includes the status that follows."""
    name, kind = code.split()
    request, seen = client.session.msg(kind, {}), []
    cell = send(client, during, "", []) if during else None
    while cell and client.get_iopub_msg(timeout=120)["msg_type"] != "stream":
        pass
    getattr(client, name + "_channel").send(request)
    names = {request["header"]["msg_id"]: "request", cell or "none": "cell"}
    with contextlib.suppress(queue.Empty):
        while len(seen) < (3 if cell else 2):
            message = client.get_iopub_msg(timeout=20)
            if message["msg_type"] == "status" and (whose := names.get(message["parent_header"].get("msg_id"))):
                seen.append(f"{whose} {message['content']['execution_state']}")
    if cell:
        exchange(client, "control interrupt_request {}")
        gather(client, cell)
    return {"status": "ok", "text": ", ".join(seen)}


def execute_all(client: Client, code: str) -> dict[str, Any]:
    """Runs cells, parted by lines of ---, as Run All does: all are sent at once."""
    requests = [send(client, cell, "", []) for cell in code.split("\n---\n")]
    answers = [gather(client, request) for request in requests]
    outputs = [f"{i}: {a['status']}\n" + "\n".join(a["outputs"]) for i, a in enumerate(answers, 1)]
    return {"status": answers[-1]["status"], "text": "", "outputs": outputs, "seconds": 0}


def at_cursor(code: str) -> tuple[str, int]:
    """The code without its mark of the cursor, ‸, and where that stood; the end if there is none."""
    before, _, after = code.partition("‸")
    return before + after, len(before)


def complete(client: Client, code: str) -> dict[str, Any]:
    start = time.perf_counter()
    code, cursor = at_cursor(code)
    reply = client.complete(code, cursor, reply=True, timeout=60)["content"]
    return {"status": reply["status"], "matches": reply["matches"], "seconds": time.perf_counter() - start}


def inspect(client: Client, code: str) -> dict[str, Any]:
    start = time.perf_counter()
    code, cursor = at_cursor(code)
    reply = client.inspect(code, cursor, reply=True, timeout=60)["content"]
    return {
        "status": reply["status"],
        "text": json.dumps(reply["data"]) if reply["found"] else "",
        "seconds": time.perf_counter() - start,
    }


started = time.perf_counter()
sockets = tempfile.TemporaryDirectory(prefix="faultline-")
manager = KernelManager(kernel_name=sys.argv[1], transport="ipc", ip=os.path.join(sockets.name, "kernel"))
manager.start_kernel(cwd=sys.argv[2])
client = manager.client()
client.start_channels()
client.wait_for_ready(timeout=60)
answer(status="ok", seconds=time.perf_counter() - started)
try:
    for line in sys.stdin:
        request = json.loads(line)
        answer(**globals()[request.pop("do")](client, **request))
finally:
    client.stop_channels()
    manager.shutdown_kernel()
