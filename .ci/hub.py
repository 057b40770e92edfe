"""Puts a student before a real JupyterHub: logs in, has the server started that
the image starts, runs a notebook's first cell and has an exercise graded.

Run it with the clone's Python, after `go run ./pkg/lab --setup-only`:

    .faultline/venv/bin/python .ci/hub.py

It needs npm, for the Hub's proxy. All that it installs and starts is gone after it.
"""

import json
import os
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

import requests
import websocket
from freeport import free_ports

HUB, PROXY = "jupyterhub==6.3.0", "configurable-http-proxy@5.3.0"
ROOT = Path(__file__).resolve().parent.parent
EXERCISE = "04b-lamport-clock.ipynb"


def start_hub(work: Path, address: str, hub_api: str, proxy_api: str) -> subprocess.Popen[bytes]:
    pip = [sys.executable, "-m", "pip", "install", "--quiet", "--no-compile", "--prefix", work, HUB]
    subprocess.run(pip, check=True)
    subprocess.run(["npm", "install", "--silent", "--prefix", work, PROXY], check=True)
    (packages,) = work.glob("lib/python3*/site-packages")
    go = json.loads(subprocess.check_output(["go", "env", "-json", "GOPATH", "GOCACHE", "GOMODCACHE"]))
    local = ROOT / ".faultline"
    # As in the image: these come first, and Go's folders do not lie in the home.
    path = [ROOT / "pkg/lab/jupyter/server", local / "bin", local / "venv/bin", os.environ["PATH"]]
    env = os.environ | {"PYTHONPATH": str(packages), "PATH": ":".join(map(str, path))}
    config = {
        "JupyterHub.bind_url": address,
        "JupyterHub.hub_bind_url": hub_api,
        "JupyterHub.authenticator_class": "dummy",
        "JupyterHub.spawner_class": "simple",
        "Authenticator.allow_all": True,
        "ConfigurableHTTPProxy.api_url": proxy_api,
        "ConfigurableHTTPProxy.command": [str(work / "node_modules/.bin/configurable-http-proxy")],
        "SimpleLocalProcessSpawner.home_dir_template": str(work / "home-{username}"),
        "Spawner.environment": go,
        "Spawner.args": ["--allow-root"] if os.geteuid() == 0 else [],
        "Spawner.start_timeout": 300,
        "Spawner.http_timeout": 300,
    }
    settings = work / "config.py"
    settings.write_text("".join(f"c.{name} = {value!r}\n" for name, value in config.items()))
    return subprocess.Popen([sys.executable, "-m", "jupyterhub", "--config", settings], cwd=work, env=env)


def log_in(browser: requests.Session, address: str) -> str:
    """Returns the address of the student's own server, once it answers."""
    wait(lambda: browser.get(f"{address}/hub/login").ok)
    form = {"username": "ann", "password": "", "_xsrf": browser.cookies["_xsrf"]}
    browser.post(f"{address}/hub/login?next=/hub/spawn", data=form).raise_for_status()
    server = f"{address}/user/ann/"
    wait(lambda: browser.get(server + "lab").url.startswith(server))
    return server


def wait(answers: Callable[[], bool]) -> None:
    deadline = time.monotonic() + 300
    while time.monotonic() < deadline:
        try:
            if answers():
                return
        except requests.ConnectionError:
            pass
        time.sleep(0.5)
    sys.exit("the Hub or its server does not answer")


def study(browser: requests.Session, server: str) -> None:
    """Does what a student does, through the API of the server at this address."""

    def ask(method: str, path: str, body: object = None) -> requests.Response:
        tokens = {c.path: c.value for c in browser.cookies if c.name == "_xsrf"}
        nearest = tokens[max(tokens, key=len)] if tokens else ""
        answer = browser.request(method, server + path, json=body, headers={"X-XSRFToken": nearest})
        answer.raise_for_status()
        return answer

    page = re.search(r'id="jupyter-config-data"[^>]*>(.*?)</script>', ask("GET", "lab").text, re.DOTALL)
    extensions = {e["name"]: e["load"] for e in json.loads(page[1])["federated_extensions"]}
    ask("GET", "lab/extensions/faultline-charts/" + extensions["faultline-charts"])

    notebook = ask("GET", "api/contents/notebooks/00-start-here.ipynb").json()["content"]
    program, picture = [c["source"] for c in notebook["cells"] if c["cell_type"] == "code"][:2]
    kernel = ask(
        "POST", "api/kernels", {"name": notebook["metadata"]["kernelspec"]["name"], "path": "notebooks"}
    ).json()
    outputs = run(browser, f"{server}api/kernels/{kernel['id']}/channels", program + "\n" + picture)
    assert any("application/vnd.faultline.chart+json" in o.get("data", {}) for o in outputs), outputs
    ask("DELETE", f"api/kernels/{kernel['id']}")

    solution = json.loads((ROOT / "solutions" / EXERCISE).read_text())
    ask("PUT", f"api/contents/exercises/{EXERCISE}", {"type": "notebook", "content": solution})
    verdict = ask("POST", "faultline/run", {"args": ["grade", f"exercises/{EXERCISE}"]}).json()
    assert "all 100 points" in verdict["out"], verdict


def run(browser: requests.Session, channels: str, source: str) -> list[dict]:
    """Returns the contents of all that the kernel says of a cell."""
    cookie = requests.cookies.get_cookie_header(browser.cookies, requests.Request("GET", channels))
    kernel = websocket.create_connection(channels.replace("http", "ws", 1), cookie=cookie, timeout=300)
    header = {"msg_id": "cell", "msg_type": "execute_request", "username": "", "session": "trial", "version": "5.3"}
    content = {"code": source, "silent": False, "store_history": True, "allow_stdin": False}
    kernel.send(
        json.dumps({"channel": "shell", "header": header, "parent_header": {}, "metadata": {}, "content": content})
    )
    outputs = []
    while True:
        message = json.loads(kernel.recv())
        if message["parent_header"].get("msg_id") != "cell":
            continue
        outputs.append(message["content"])
        if message["content"].get("execution_state") == "idle":
            kernel.close()
            return outputs


def main() -> None:
    with tempfile.TemporaryDirectory() as work:
        address, hub_api, proxy_api = (f"http://127.0.0.1:{port}" for port in free_ports(3))
        hub = start_hub(Path(work), address, hub_api, proxy_api)
        try:
            browser = requests.Session()
            study(browser, log_in(browser, address))
        finally:
            hub.terminate()  # it ends its proxy and the student's server
            hub.wait()
    print("A student of a JupyterHub runs a cell and gets a grade.")


if __name__ == "__main__":
    main()
