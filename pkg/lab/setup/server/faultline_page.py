"""Lets the buttons of a notebook run the faultline command, and tells the page how far set-up is."""

from __future__ import annotations

import asyncio
import os
import sys
from asyncio.subprocess import DEVNULL, PIPE, Process
from typing import Any

from jupyter_server.auth.decorator import authorized
from jupyter_server.base.handlers import APIHandler
from jupyter_server.utils import url_path_join
from tornado import web

VERBS = ("grade", "hint", "list", "reset", "warm")


def program() -> str:
    """Returns the faultline that set-up built beside this Python environment; PATH need not contain it."""
    beside = os.path.join(os.path.dirname(sys.prefix), "bin", "faultline")
    return beside if os.access(beside, os.X_OK) else "faultline"


class RunHandler(APIHandler):
    """Answers {"args": ["grade", PATH]} when the command has ended."""

    auth_resource = "kernels"  # whoever may run cells may do this
    process: Process | None = None

    @web.authenticated
    @authorized
    async def post(self) -> None:
        order = self.get_json_body()
        args = order.get("args") if isinstance(order, dict) else None
        if not isinstance(args, list) or not args or args[0] not in VERBS or not all(isinstance(a, str) for a in args):
            raise web.HTTPError(400, f"args must be a list of words that begins with one of {', '.join(VERBS)}")
        self.process = await asyncio.create_subprocess_exec(
            program(),
            *args,
            cwd=os.path.expanduser(self.settings["server_root_dir"]),
            env={**os.environ, "FAULTLINE_PAGE": "1"},
            stdin=DEVNULL,
            stdout=PIPE,
            stderr=PIPE,
        )
        out, err = await self.process.communicate()
        self.finish({"code": self.process.returncode, "out": out.decode(), "err": err.decode()})

    def on_connection_close(self) -> None:
        """The reader has closed the page or asked for something else."""
        if self.process and self.process.returncode is None:
            self.process.terminate()


class SetupHandler(APIHandler):
    """Answers with the steps of set-up that are still pending, or with its problem."""

    auth_resource = "kernels"

    @web.authenticated
    @authorized
    def get(self) -> None:
        try:
            with open(os.environ.get("FAULTLINE_SETUP", ""), encoding="utf-8") as state:
                self.finish(state.read())
        except OSError:  # set-up has ended
            self.finish({})


def _jupyter_server_extension_points() -> list[dict[str, Any]]:
    return [{"module": "faultline_page"}]


def _load_jupyter_server_extension(app: Any) -> None:
    app.web_app.settings.setdefault("page_config_data", {})["faultlineServer"] = "yes"
    url = url_path_join(app.web_app.settings["base_url"], "faultline")
    app.web_app.add_handlers(".*$", [(url + "/run", RunHandler), (url + "/setup", SetupHandler)])
