"""Prints what scikit-learn says of the rows of CSV files, whose last columns are label and weight: a line for each FILE=NAME.

A name is that of a learner, which is fitted to the rows, or the folder of a logistic model, whose arrays are put into one.
"""

import sys
from pathlib import Path
from typing import Any

import numpy
from sklearn.linear_model import LogisticRegression, Ridge
from sklearn.svm import SVC, SVR, LinearSVC, LinearSVR

LEARNERS: dict[str, Any] = {
    "ridge": Ridge(alpha=3, solver="svd"),
    "logistic": LogisticRegression(C=2, solver="newton-cholesky", tol=1e-10),
    "svc": SVC(C=2),
    "polynomial": SVC(kernel="poly", degree=2, coef0=1),
    "svr": SVR(),
    # liblinear penalizes the intercept as if it were a coefficient, which the large scaling undoes.
    "linear-svc": LinearSVC(dual=False, tol=1e-8, intercept_scaling=100),
    "linear-svr": LinearSVR(dual=False, loss="squared_epsilon_insensitive", epsilon=0.1, tol=1e-8, intercept_scaling=100),
}


def saved(folder: Path, labels: Any) -> Any:
    model = LogisticRegression()
    model.coef_ = numpy.load(folder / "coefficients.npy")
    model.intercept_ = numpy.load(folder / "intercepts.npy")
    model.classes_ = numpy.unique(labels)
    return model


for case in sys.argv[1:]:
    file, _, name = case.partition("=")
    table = numpy.loadtxt(file, delimiter=",")
    x, y, weights = table[:, :-2], table[:, -2], table[:, -1].copy()
    model = LEARNERS[name].fit(x, y, sample_weight=weights) if name in LEARNERS else saved(Path(name), y)
    said = model.predict_proba(x) if isinstance(model, LogisticRegression) else model.predict(x)
    print(*said.ravel().tolist())
