"""Writes src/test/resources/skl2onnx, which is given as FOLDER. Tests use the committed files, and do not need skl2onnx.

Each model is exported with the default options of skl2onnx 1.20. Its CSV file has rows with what scikit-learn predicts for them.
"""

import pathlib
import sys
from typing import Any

import numpy
import pandas
from skl2onnx import to_onnx
from sklearn import cluster, compose, ensemble, impute, linear_model, multiclass, naive_bayes, preprocessing, svm, tree
from sklearn.feature_extraction.text import TfidfVectorizer
from sklearn.pipeline import make_pipeline

folder = pathlib.Path(sys.argv[1])


def save(name: str, model: Any, rows: Any, labels: Any, options: dict[str, bool] | None = None) -> None:
    model.fit(rows, labels)
    exported = to_onnx(model, rows[:1], name=name, target_opset={"": 17, "ai.onnx.ml": 3}, options=options)
    (folder / f"{name}.onnx").write_bytes(exported.SerializeToString())
    if numpy.ndim(labels) > 1:
        return
    table = pandas.DataFrame(rows[:8]).rename(columns={0: "X" if rows.ndim == 1 else "x0", 1: "x1"})
    table["expected"] = model.predict(rows[:8])
    if hasattr(model, "predict_proba"):
        table["first"] = model.predict_proba(rows[:8])[:, 0]
    table.to_csv(folder / f"{name}.csv", index=False)


x = numpy.random.default_rng(1).normal(size=(40, 2)).astype("f")
level = numpy.digitize(x.sum(axis=1), [-0.5, 0.5])
stars = 2 * level + 1
words = numpy.array(["low", "mäßig", "high"])[level]
gaps = x.copy()
gaps[::3, 1] = numpy.nan
people = pandas.DataFrame({"town": ["Ulm", "Bonn", "Köln", "Ulm"] * 9 + ["\U0001f3e0"] * 4, "age": gaps[:, 1], "rooms": level})
encoding = [("a", impute.SimpleImputer(), ["age"]), ("b", preprocessing.OneHotEncoder(), ["town", "rooms"])]
filling = compose.ColumnTransformer([("a", impute.SimpleImputer(), [1])], remainder="passthrough")
logistic = linear_model.LogisticRegression

save("integers", logistic(), x, stars)
save("doubles", logistic(), x.astype("d"), words)
save("no-zipmap", naive_bayes.GaussianNB(), x, stars, {"zipmap": False})
save("svc", svm.SVC(), x, words)
save("linear-svc", svm.LinearSVC(), x, numpy.where(level > 0, 7, -1))
save("one-vs-one", multiclass.OneVsOneClassifier(logistic()), x, stars)
save("k-means", cluster.KMeans(3, random_state=0), x, stars)
save("outliers", svm.OneClassSVM(nu=0.6), x, stars)
save("boosting", ensemble.HistGradientBoostingClassifier(max_iter=2, min_samples_leaf=8), gaps, stars)
save("tree", tree.DecisionTreeClassifier(max_depth=2, random_state=0), gaps, stars)
save("imputer", make_pipeline(filling, logistic()), gaps, stars)
save("columns", make_pipeline(compose.ColumnTransformer(encoding), logistic()), people, words)
save("text", make_pipeline(TfidfVectorizer(), logistic()), numpy.array(["Bad tea", "tea", "GOOD \U0001f600 tea"])[level], stars)
save("two-targets", linear_model.Ridge(), x, x)
towns = pandas.DataFrame({"town": numpy.array([" Ulm", numpy.nan, " Bonn"], object)[2 - level]}, dtype=object)
save("spellings", make_pipeline(preprocessing.OneHotEncoder(handle_unknown="ignore"), logistic()), towns, stars)
