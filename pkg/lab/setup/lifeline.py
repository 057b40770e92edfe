# Ends this process, politely, when the one that started it is gone: its
# standard input is a pipe that only the starter holds open.
def _lifeline() -> None:
    import os
    import select
    import signal
    import threading

    def watch() -> None:
        while True:
            select.select([0], [], [])
            try:
                if not os.read(0, 4096):
                    break
            except BlockingIOError:
                pass
        os.kill(os.getpid(), signal.SIGTERM)

    threading.Thread(target=watch, daemon=True).start()


_lifeline()
