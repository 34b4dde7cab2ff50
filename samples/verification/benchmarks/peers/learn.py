"""Runs the cases of `akkord bench learn` on scikit-learn and LightGBM with all processors, and prints a line of JSON for each.

A run goes from the rows in memory to the model; `learnerSeconds` leaves out the encoding of categories and texts. The runs take five
seeds and test folds in turn, and `value` is their mean accuracy.
"""

import argparse
import json
import statistics
import time
from pathlib import Path
from typing import Any

import pandas
from lightgbm import LGBMClassifier
from sklearn.compose import make_column_transformer
from sklearn.ensemble import RandomForestClassifier
from sklearn.feature_extraction.text import TfidfVectorizer
from sklearn.linear_model import LogisticRegression
from sklearn.metrics import accuracy_score, recall_score
from sklearn.neural_network import MLPClassifier
from sklearn.preprocessing import FunctionTransformer, OneHotEncoder
from sklearn.svm import SVC

FOLDS = 5

# A case is named by its kind of data, if that is not the clouds, and its learner.
TABLES = {"deep": "letters", "rare": "payments", "category": "customers", "one-hot": "customers", "text": "messages"}


def encoder(kind: str) -> Any:
    if kind == "one-hot":
        return make_column_transformer((OneHotEncoder(handle_unknown="ignore"), ["zip"]), remainder="passthrough")
    if kind == "text":
        return make_column_transformer((TfidfVectorizer(), "text"))
    return FunctionTransformer(lambda rows: rows.astype({"zip": "category"}) if kind == "category" else rows.to_numpy())


def learner(kind: str, name: str, seed: int) -> Any:
    return {
        "forest": RandomForestClassifier(max_depth=None if kind else 10, n_jobs=-1, random_state=seed),
        "boosting": LGBMClassifier(n_jobs=-1, verbose=-1, random_state=seed),
        "svm": SVC(),
        "network": MLPClassifier((64, 32), max_iter=10, random_state=seed),
        "logistic": LogisticRegression(),
    }[name]


def measure(case: str, data: Path, warm: int, runs: int) -> dict[str, Any]:
    kind, _, name = case.rpartition("-")
    table = pandas.read_csv(data / TABLES.get(kind, "few_clouds" if name == "svm" else "clouds") / "00.csv")
    folds, labels = table.pop("fold"), table.pop("label")
    seconds, learner_seconds, accuracies, recalls = [], [], [], []
    for run in range(warm + runs):
        test = folds == run % FOLDS
        steps, model, rows, known = encoder(kind), learner(kind, name, run % FOLDS), table[~test], labels[~test]
        start = time.perf_counter()
        features = steps.fit_transform(rows)
        encoded = time.perf_counter()
        model.fit(features, known)
        seconds.append(time.perf_counter() - start)
        learner_seconds.append(time.perf_counter() - encoded)
        if run < FOLDS:
            predicted = model.predict(steps.transform(table[test]))
            accuracies.append(accuracy_score(labels[test], predicted))
            recalls.append(recall_score(labels[test] == 1, predicted == 1))
    return {
        "system": "LightGBM" if name == "boosting" else "scikit-learn",
        "case": case,
        "seconds": statistics.median(seconds[warm:]),
        "learnerSeconds": statistics.median(learner_seconds[warm:]),
        "value": statistics.mean(accuracies),
    } | ({"recall": statistics.mean(recalls)} if kind == "rare" else {})


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--data", type=Path, required=True)
    parser.add_argument("--cases", required=True)
    parser.add_argument("--warm", type=int, default=1)
    parser.add_argument("--runs", type=int, default=FOLDS)
    given = parser.parse_args()
    for case in given.cases.split(","):
        print(json.dumps(measure(case, given.data, given.warm, given.runs)), flush=True)


if __name__ == "__main__":
    main()
