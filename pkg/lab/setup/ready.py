# Writes a byte to file descriptor 3 as soon as this process's server accepts connections.
def _report_ready(host: str, port: int) -> None:
    import os
    import socket
    import threading
    import time

    def watch() -> None:
        while True:
            try:
                socket.create_connection((host, port), timeout=2).close()
                break
            except OSError:
                time.sleep(0.1)
        os.write(3, b"1")
        os.close(3)

    os.set_inheritable(3, False)
    threading.Thread(target=watch, daemon=True).start()
