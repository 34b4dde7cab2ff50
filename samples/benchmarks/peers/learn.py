"""The cases of `akkord bench learn` on scikit-learn, with all processors; one line of JSON for each, whose value is the accuracy.

Each run goes from the rows in memory to the model.
"""

import argparse
import json
import statistics
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import numpy
from sklearn.ensemble import HistGradientBoostingClassifier, RandomForestClassifier
from sklearn.neural_network import MLPClassifier
from sklearn.svm import SVC

CASES: dict[str, Callable[[], Any]] = {
    "forest": lambda: RandomForestClassifier(n_estimators=100, max_depth=10, n_jobs=-1, random_state=0),
    "boosting": lambda: HistGradientBoostingClassifier(max_iter=100, early_stopping=False, random_state=0),
    "svm": SVC,
    "network": lambda: MLPClassifier((64, 32), max_iter=10, random_state=0),
}


def read(folder: Path) -> tuple[Any, Any]:
    table = numpy.loadtxt(folder / "00.csv", delimiter=",", skiprows=1)
    return table[:, :-1].copy(), table[:, -1].astype(int)


def measure(case: str, data: Path, warm: int, runs: int) -> dict[str, Any]:
    """A case has rows of its own, or those of all."""
    x, y = read(data / case if (data / case).exists() else data / "training")
    seconds = []
    for _ in range(warm + runs):
        start = time.perf_counter()
        model = CASES[case]().fit(x, y)
        seconds.append(time.perf_counter() - start)
    return {"case": case, "seconds": statistics.median(seconds[warm:]), "value": model.score(*read(data / "test"))}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--data", type=Path, required=True)
    parser.add_argument("--cases", required=True)
    parser.add_argument("--warm", type=int, default=1)
    parser.add_argument("--runs", type=int, default=3)
    given = parser.parse_args()
    for case in given.cases.split(","):
        print(json.dumps({"system": "scikit-learn", **measure(case, given.data, given.warm, given.runs)}), flush=True)


if __name__ == "__main__":
    main()
