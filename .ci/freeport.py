"""Finds ports for servers that a check starts. `python3 .ci/freeport.py 3` prints three."""

import random
import socket
import sys

# As in pkg/internal/testkit/freeport, the range lies below the ephemeral ports, which the
# system could give to another process before the server has bound its own.
PORTS = range(20000, 32768)


def free_ports(count: int) -> list[int]:
    """Returns different ports that are free on 127.0.0.1."""
    found = []
    for port in random.sample(PORTS, 100):
        try:
            socket.create_server(("127.0.0.1", port)).close()
        except OSError:
            continue
        found.append(port)
        if len(found) == count:
            return found
    sys.exit(f"Found fewer than {count} free ports from {PORTS[0]} to {PORTS[-1]}. Stop some servers.")


if __name__ == "__main__":
    print(*free_ports(int(sys.argv[1])))
