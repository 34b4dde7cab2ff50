"""Runs a graph of `akkord bench compare` on Dask, and prints one line of JSON.

A graph runs once to warm up. Its time then counts from the submission of the built graph until the client has the result.
"""

import argparse
import json
import math
import statistics
import time
import uuid
from collections.abc import Callable
from typing import Any, NamedTuple

from dask_tasks import WORKERS, add, increment, point, settle, start_cluster

WIDTH = 16
WARM_CALLS = 50
MEASURED_CALLS = 250
LONGEST_TASK_SECONDS = 0.016


class Graph(NamedTuple):
    """Each graph has new keys, because Dask would reuse the results of old ones."""

    tasks: dict[str, Any]
    output: str
    expected: int


def merge(count: int) -> Graph:
    name = uuid.uuid4().hex
    tasks: dict[str, Any] = {f"part-{name}-{i}": (increment, i) for i in range(count)}
    tasks[f"sum-{name}"] = (sum, list(tasks))
    return Graph(tasks, f"sum-{name}", count * (count + 1) // 2)


def tree(depth: int) -> Graph:
    key, leaves = f"tree-{uuid.uuid4().hex}-%d-%d", 1 << depth
    tasks: dict[str, Any] = {key % (depth, i): (increment, i) for i in range(leaves)}
    for level in reversed(range(depth)):
        for i in range(1 << level):
            tasks[key % (level, i)] = (add, key % (level + 1, 2 * i), key % (level + 1, 2 * i + 1))
    return Graph(tasks, key % (0, 0), leaves * (leaves + 1) // 2)


def stencil(steps: int, iterations: int) -> Graph:
    """Task Bench's pattern stencil_1d, with one more task that collects the last step."""
    key = f"point-{uuid.uuid4().hex}-%d-%d"
    tasks: dict[str, Any] = {}
    for step in range(steps):
        for column in range(WIDTH):
            neighbors = range(max(0, column - 1), min(WIDTH, column + 2)) if step else range(0)
            tasks[key % (step, column)] = (point, iterations, [key % (step - 1, each) for each in neighbors])
    tasks[key % (steps, 0)] = (min, [key % (steps - 1, column) for column in range(WIDTH)])
    return Graph(tasks, key % (steps, 0), steps)


def run(client: Any, graph: Graph) -> float:
    """Returns the tasks per second."""
    start = time.perf_counter()
    result = client.get(graph.tasks, graph.output)
    seconds = time.perf_counter() - start
    if result != graph.expected:
        raise SystemExit(f"Dask computed {result} instead of {graph.expected}")
    settle(client)
    return len(graph.tasks) / seconds


def rate(client: Any, make: Callable[[], Graph]) -> dict[str, float]:
    run(client, make())
    return {"tasks_per_s": run(client, make())}


def latency(client: Any) -> dict[str, float]:
    micros = []
    for number in range(WARM_CALLS + MEASURED_CALLS):
        start = time.perf_counter()
        client.submit(increment, number, pure=False).result()
        micros.append(1e6 * (time.perf_counter() - start))
    return {"median_us": statistics.median(micros[WARM_CALLS:])}


def iteration_seconds(iterations: int = 10_000) -> float:
    times = []
    for _ in range(15):
        start = time.perf_counter()
        point(iterations, [])
        times.append(time.perf_counter() - start)
    return min(times) / iterations


def metg(client: Any, steps: int) -> dict[str, float]:
    """Halves the tasks until the efficiency falls below one half, and interpolates the granularity logarithmically."""
    unit = iteration_seconds()
    iterations = round(LONGEST_TASK_SECONDS / unit)
    run(client, stencil(steps, 0))
    above: tuple[float, float] | None = None
    while True:
        granularity = WORKERS / run(client, stencil(steps, iterations))
        efficiency = iterations * unit / granularity
        if efficiency < 0.5:
            break
        above = (granularity, efficiency)
        iterations //= 2
    if above is None:
        raise SystemExit("Dask does not reach half of the peak performance even with the longest tasks")
    share = (0.5 - efficiency) / (above[1] - efficiency)
    return {"metg50_us": 1e6 * granularity * math.pow(above[0] / granularity, share)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--work", required=True, choices=["merge", "tree", "stencil", "latency", "metg"])
    parser.add_argument("--size", type=int, default=100, help="the tasks of merge, the depth of tree, or the steps")
    given = parser.parse_args()
    with start_cluster() as client:
        works: dict[str, Callable[[], dict[str, float]]] = {
            "merge": lambda: rate(client, lambda: merge(given.size)),
            "tree": lambda: rate(client, lambda: tree(given.size)),
            "stencil": lambda: rate(client, lambda: stencil(given.size, 0)),
            "latency": lambda: latency(client),
            "metg": lambda: metg(client, given.size),
        }
        print(json.dumps(works[given.work]()), flush=True)


if __name__ == "__main__":
    main()
