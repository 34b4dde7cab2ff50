"""Runs the cases of `akkord bench array` on Dask's threads, and prints one line of JSON for each case.

The random numbers differ from Akkord's, so the results are not compared.
"""

import argparse
import json
import statistics
import time
from collections.abc import Callable
from typing import Any

import dask
import dask.array
import threadpoolctl


def normal(scale: int) -> Any:
    return dask.array.random.default_rng(1).normal(size=(10_000 // scale, 10_000 // scale), chunks=2000)


def transpose(scale: int) -> Any:
    x = normal(scale)
    return (x + x.T).sum()


def chain(scale: int) -> Any:
    x = normal(scale)
    return sum((x * factor + x).max() for factor in range(2, 12))


def matmul(scale: int, kind: str) -> Any:
    """The operands are in memory before the measurement, and the product stays there."""
    random, side = dask.array.random.default_rng(2), 4096 // scale
    left, right = (random.uniform(-1, 1, size=(side, side), chunks=1024 // scale).astype(kind) for _ in range(2))
    return left.persist() @ right.persist()


def svd(scale: int) -> Any:
    rows = 1_000_000 // scale
    u, s, v = dask.array.linalg.svd(dask.array.random.default_rng(5).normal(size=(rows, 32), chunks=(rows // 10, 32)))
    return s.sum() + (u**2).sum() + (v**2).sum()


CASES: dict[str, Callable[[int], Any]] = {
    "mean": lambda scale: normal(scale).mean(),
    "transpose": transpose,
    "chain": chain,
    "matmul": lambda scale: matmul(scale, "float64"),
    "matmul-float": lambda scale: matmul(scale, "float32"),
    "svd": svd,
}


def run(expression: Any) -> float:
    start = time.perf_counter()
    expression.persist()
    return time.perf_counter() - start


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cases", required=True)
    for count in ("--scale", "--slots", "--warm", "--runs"):
        parser.add_argument(count, type=int, required=True)
    given = parser.parse_args()
    # Each of Dask's threads would otherwise start a BLAS thread for each core.
    with dask.config.set(scheduler="threads", num_workers=given.slots), threadpoolctl.threadpool_limits(1):
        for case in given.cases.split(","):
            runs = [run(CASES[case](given.scale)) for _ in range(given.warm + given.runs)]
            seconds = statistics.median(runs[given.warm :])
            print(json.dumps({"system": "dask", "case": case, "seconds": seconds}), flush=True)


if __name__ == "__main__":
    main()
