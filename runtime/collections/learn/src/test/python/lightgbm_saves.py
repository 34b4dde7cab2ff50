"""Has LightGBM save models into a folder, and prints the name of each with what it predicts for three rows."""

import sys
from typing import Any

import lightgbm
import numpy
import pandas

rows = numpy.random.default_rng(1).random((200, 2))
asked = numpy.array([[0.2, 0.9], [0.7, numpy.nan], [0, 0.1]])


def save(name: str, labels: Any, given: Any = rows, new: Any = asked, **settings: Any) -> None:
    settings.update(num_threads=1, verbose=-1, min_data_per_group=1, min_data_in_leaf=2, cat_smooth=1)
    booster = lightgbm.train(settings, lightgbm.Dataset(given, labels), 5)
    booster.save_model(f"{sys.argv[1]}/{name}.txt")
    said = numpy.ravel(booster.predict(new, num_threads=1))
    if settings.get("objective") == "binary":
        said = numpy.stack([1 - said, said], axis=1).ravel()
    if name not in ("linear", "ambiguous", "digits", "empty", "empty-and-missing"):
        print(f"{name}.txt", *said.tolist())


sums = rows.sum(axis=1)
rows[::5, 1] = numpy.nan
for loss in "l2 l1 huber fair quantile mape poisson gamma tweedie cross_entropy cross_entropy_lambda".split():
    save(loss, sums / 2, objective=loss)
save("root", sums, reg_sqrt=True)
save("zeros", sums, zero_as_missing=True)
save("complete", sums, use_missing=False)
save("linear", sums, linear_tree=True)
save("two", sums > 1, objective="binary", sigmoid=0.7)
save("forest", sums > 1, objective="binary", boosting="rf", bagging_freq=1, bagging_fraction=0.6)
for loss, classes in ("multiclass", 2), ("multiclass", 3), ("multiclassova", 3):
    save(f"{loss}{classes}", (sums * classes / 2).astype(int), objective=loss, num_class=classes)

numbers = numpy.arange(200)
cities = pandas.Categorical([f"city {i % 40}" for i in numbers], [f"city {i}" for i in range(39, -1, -1)])
frame = pandas.DataFrame({"city": cities, "code": pandas.Categorical(numbers % 7 / 10), "area": rows[:, 1]})
offers = pandas.DataFrame({"city": pandas.Categorical(["city 3", "city 38", "Rome"]), "code": pandas.Categorical(asked[:, 0]), "area": asked[:, 1]})
save("pandas", sums + numbers % 40 % 3 + numbers % 7 % 3, frame, offers)

frame["city"] = cities.as_ordered()
save("pandas-ordered", sums + numbers % 40 / 10, frame, offers)
for each in frame, offers:
    each["city"] = each["city"].cat.rename_categories(lambda name: f" {name}")
save("pandas-padded", sums + numbers % 40 / 10, frame, offers)
sizes = pandas.DataFrame({"size": pandas.Categorical(numbers % 3 * 10, ordered=True), "flag": numbers % 2})
save("ambiguous", sums, sizes, sizes)
digits = pandas.DataFrame({"size": pandas.Categorical((numbers % 3).astype(str), list("0123"), ordered=True), "count": numbers % 4})
save("digits", sums, digits, digits)
sizes["flag"] = numbers // 3 % 3
doubtful = lightgbm.Dataset(sizes, sums, categorical_feature=["flag"])
lightgbm.train({"verbose": -1, "num_threads": 1}, doubtful, 1).save_model(f"{sys.argv[1]}/doubtful.txt")
for title, last in ("empty", "b"), ("empty-and-missing", None):
    notes = pandas.DataFrame({"note": pandas.Categorical(["", "a", "c", last] * 50)})
    save(title, numbers % 4, notes, notes)
