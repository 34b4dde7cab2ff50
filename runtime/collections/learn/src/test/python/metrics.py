"""Prints scikit-learn's metrics of a CSV file of: label, weight, prediction, and the probability of each class if there are classes."""

import sys

import numpy as np
from sklearn import metrics


def report(file: str) -> None:
    table = np.loadtxt(file, delimiter=",")
    truth, said, chances = table[:, 0], table[:, 2], table[:, 3:]
    weighted = {"sample_weight": table[:, 1]}
    if chances.size == 0:
        print(metrics.root_mean_squared_error(truth, said, **weighted))
        print(metrics.mean_absolute_error(truth, said, **weighted))
        print(metrics.r2_score(truth, said, **weighted))
        print(metrics.mean_pinball_loss(truth, said, alpha=0.9, **weighted))
        print(metrics.mean_poisson_deviance(truth, said, **weighted))
        print(metrics.median_absolute_error(truth, said))
        return
    print(metrics.accuracy_score(truth, said, **weighted))
    print(metrics.balanced_accuracy_score(truth, said, **weighted))
    for score in (metrics.precision_score, metrics.recall_score, metrics.f1_score):
        print(score(truth, said, average="macro", zero_division=0, **weighted))
    print(metrics.log_loss(truth, chances, **weighted))
    print(metrics.roc_auc_score(truth, chances[:, 1] if chances.shape[1] == 2 else chances, multi_class="ovr", **weighted))
    print(metrics.average_precision_score(truth == 1, chances[:, 1], **weighted))
    print(metrics.average_precision_score(np.eye(chances.shape[1])[truth.astype(int)], chances, **weighted))
    for score in (metrics.precision_score, metrics.recall_score, metrics.f1_score):
        print(score(truth == 1, said == 1, **weighted))
    precision, recall, thresholds = metrics.precision_recall_curve(truth == 1, chances[:, 1], **weighted)
    print(thresholds[np.argmax(precision * recall / np.maximum(precision + recall, 1e-300))])


for name in sys.argv[1:]:
    report(name)
