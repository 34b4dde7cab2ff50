"""The task functions and the cluster of `akkord bench compare`.

Workers import these functions by name. Functions of the main script would travel with each graph and slow Dask down.
"""

import hashlib
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from distributed import Client

WORKERS = 2
LOOPBACK = ["--host=127.0.0.1", "--no-dashboard", "--dashboard-address=127.0.0.1:0"]


def increment(number: int) -> int:
    return number + 1


def add(left: int, right: int) -> int:
    return left + right


def point(iterations: int, inputs: list[int]) -> int:
    """Returns the number of its step. The work releases the interpreter's lock, so a worker can communicate meanwhile."""
    if iterations:
        hashlib.pbkdf2_hmac("sha256", b"point", b"salt", iterations)
    return min(inputs, default=0) + 1


def start_node(role: str, scheduler_file: Path, *options: str) -> subprocess.Popen[bytes]:
    command = [sys.executable, "-m", f"distributed.cli.dask_{role}", f"--scheduler-file={scheduler_file}"]
    environment = os.environ | {"PYTHONPATH": str(Path(__file__).resolve().parent)}
    return subprocess.Popen([*command, *LOOPBACK, *options], cwd=scheduler_file.parent, env=environment, stdout=sys.stderr)


@contextmanager
def start_cluster() -> Iterator[Any]:
    """As in Akkord's cluster, the scheduler and each single-threaded worker have a process. They listen on loopback only."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "scheduler.json")
        nodes = [start_node("scheduler", file, "--port=0")]
        try:
            for _ in range(WORKERS):
                nodes.append(start_node("worker", file, "--nthreads=1", "--memory-limit=0", "--no-nanny"))
            while not file.exists():
                if nodes[0].poll() is not None:
                    raise SystemExit("Dask's scheduler did not start")
                time.sleep(0.1)
            with Client(scheduler_file=str(file)) as client:
                client.wait_for_workers(WORKERS, timeout=60)
                yield client
        finally:
            for node in reversed(nodes):
                node.kill()
                node.wait()


def settle(client: Any) -> None:
    """Waits until the scheduler has forgotten the last graph, so that runs do not overlap."""
    deadline = time.monotonic() + 60
    while time.monotonic() < deadline and client.run_on_scheduler(lambda dask_scheduler: len(dask_scheduler.tasks)):
        time.sleep(0.05)
