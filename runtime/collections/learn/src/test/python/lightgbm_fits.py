"""Fits LightGBM with four losses to a CSV file of features, label and weight, and prints its predictions for these rows."""

import sys

import lightgbm
import numpy

table = numpy.loadtxt(sys.argv[1], delimiter=",")
for objective in "regression", "l1", "quantile", "poisson":
    settings = {"objective": objective, "alpha": 0.9, "num_leaves": 4, "num_threads": 1, "verbose": -1}
    booster = lightgbm.train(settings, lightgbm.Dataset(table[:, :-2], table[:, -2]), 20)
    print(*numpy.ravel(booster.predict(table[:, :-2], num_threads=1)).tolist())
