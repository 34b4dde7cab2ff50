"""Replays the trace of `akkord bench sharing` on Dask, and prints one line of JSON for each configuration.

A job's time counts from its arrival in the trace until the client has its result. Dask listens on loopback only.
"""

import argparse
import asyncio
import json
import statistics
import time
from pathlib import Path

import dask.config
from distributed import Client

# A worker gets at most this many tasks per thread, rounded up, and the others wait in the scheduler. Dask's default is 1.1.
SATURATIONS = {"dask": 1.1, "dask-tuned": 1.0}


def sleep(seconds: float) -> None:
    time.sleep(seconds)


def read(trace: Path) -> list[tuple[float, float]]:
    """Returns the arrival and the run time of each job, in seconds."""
    rows = (line.split(",") for line in trace.read_text().splitlines())
    return [(int(arrival) / 1000, int(run) / 1000) for arrival, run in rows]


async def replay(client: Client, jobs: list[tuple[float, float]]) -> float:
    """Returns the mean response time in seconds."""
    began = time.perf_counter()
    # Dask queues only the tasks of a large group, and it forgets a group whose futures are all released.
    kept = []

    async def respond(arrival: float, run: float) -> float:
        await asyncio.sleep(began + arrival - time.perf_counter())
        future = client.submit(sleep, run, pure=False)
        kept.append(future)
        await future
        return time.perf_counter() - began - arrival

    return statistics.fmean(await asyncio.gather(*(respond(*job) for job in jobs)))


async def measure(given: argparse.Namespace) -> float:
    async with Client(
        n_workers=given.workers, threads_per_worker=given.slots, host="127.0.0.1", dashboard_address="127.0.0.1:0", asynchronous=True
    ) as client:
        await client.gather(client.map(abs, range(given.warm)))
        return await replay(client, read(given.trace))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--trace", type=Path, required=True)
    for count in ("--workers", "--slots", "--warm"):
        parser.add_argument(count, type=int, required=True)
    given = parser.parse_args()
    for system, saturation in SATURATIONS.items():
        with dask.config.set({"distributed.scheduler.worker-saturation": saturation}):
            print(json.dumps({"system": system, "seconds": asyncio.run(measure(given))}), flush=True)


if __name__ == "__main__":
    main()
