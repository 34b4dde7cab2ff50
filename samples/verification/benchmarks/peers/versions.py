"""Prints the versions of the named modules, which `akkord bench report` notes under a table."""

import importlib
import sys

NAMES = {
    "cv2": "OpenCV",
    "dask": "Dask",
    "lightgbm": "LightGBM",
    "numpy": "NumPy",
    "pyspark": "Spark",
    "ray": "Ray",
    "sklearn": "scikit-learn",
}


def main() -> None:
    *others, last = (f"{NAMES.get(name, name)} {importlib.import_module(name).__version__}" for name in sys.argv[1:])
    print(f"{', '.join(others)} and {last}" if others else last)


if __name__ == "__main__":
    main()
