"""Executes each line of its input in the kernel, and prints the kernel's messages as lines of JSON."""

import json
import sys
from typing import Any

from jupyter_client.manager import start_new_kernel


def forward(message: dict[str, Any]) -> None:
    print(json.dumps({"type": message["msg_type"], "content": message["content"]}), flush=True)


manager, client = start_new_kernel(kernel_name="gonb", startup_timeout=300, stdout=sys.stderr)
try:
    for line in sys.stdin:
        request = json.loads(line)
        cell = {"cellId": request["cellId"]} if "cellId" in request else {}
        content = {"code": request["code"], "silent": False, "stop_on_error": False, "store_history": bool(cell)}
        sent = client.session.msg("execute_request", content, metadata=cell)
        client.shell_channel.send(sent)
        while True:
            message = client.get_iopub_msg()
            if message["parent_header"].get("msg_id") != sent["msg_id"]:
                continue
            if message["content"].get("execution_state") == "idle":
                break
            forward(message)
        while (reply := client.get_shell_msg())["parent_header"].get("msg_id") != sent["msg_id"]:
            pass
        forward(reply)
finally:
    manager.shutdown_kernel()
