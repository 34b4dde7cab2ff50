"""Runs the job of `akkord bench inference` on Ray Data, and prints a line of JSON with the times and the labels.

A run goes from the names of the files to the collected labels. It excludes `ray.init`. Of two variants, the faster one counts.
Ray's documentation recommends a pool of actors, but these start anew in each run, whereas tasks reuse the warm worker processes.
"""

import argparse
import json
import os
import statistics
import sys
import time
from pathlib import Path
from typing import Any

# The libraries read these settings when they are imported, and Ray's processes inherit them.
os.environ.update(
    RAY_USAGE_STATS_ENABLED="0",
    # On Linux too, this binds Ray to loopback, and keeps it from finding its address through the route to a public DNS server.
    RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER="0",
    ORT_DISABLE_TELEMETRY="1",
    OMP_NUM_THREADS="1",
)

try:
    import cv2
    import numpy
    import onnxruntime
    import ray
    import ray.data
    from ray._private.node import Node
except ImportError as missing:
    sys.exit(f"{missing}; install ray-core=2.54, pandas, pyarrow, py-opencv and onnxruntime from conda-forge")

SIDE = 224
SHORTER_SIDE = 256
MEANS = numpy.array([0.485, 0.456, 0.406], numpy.float32).reshape(3, 1, 1)
DEVIATIONS = numpy.array([0.229, 0.224, 0.225], numpy.float32).reshape(3, 1, 1)


def prepare(encoded: bytes) -> Any:
    photo: Any = cv2.imdecode(numpy.frombuffer(encoded, numpy.uint8), cv2.IMREAD_COLOR)
    shorter = min(photo.shape[:2])
    height, width = (SHORTER_SIDE * length // shorter for length in photo.shape[:2])
    top, left = round((height - SIDE) / 2), round((width - SIDE) / 2)
    cropped = cv2.resize(photo, (width, height))[top : top + SIDE, left : left + SIDE]
    planes = numpy.array(cv2.split(cropped)[::-1], numpy.float32)
    planes *= 1 / (255 * DEVIATIONS)
    planes -= MEANS / DEVIATIONS
    return planes


class Classifier:
    """Prepares the images where the network runs, because a separate stage would send their tensors through the object store."""

    def __init__(self, model: str) -> None:
        cv2.setNumThreads(1)
        options = onnxruntime.SessionOptions()
        options.intra_op_num_threads = options.inter_op_num_threads = 1
        self.session = onnxruntime.InferenceSession(model, options, providers=["CPUExecutionProvider"])
        self.input = self.session.get_inputs()[0]
        self.type = numpy.float16 if self.input.type == "tensor(float16)" else numpy.float32

    def __call__(self, batch: dict[str, Any]) -> dict[str, Any]:
        return {"path": batch["path"], "label": numpy.array([self.label(encoded) for encoded in batch["bytes"]])}

    def label(self, encoded: bytes) -> int:
        tensor = prepare(encoded)[None].astype(self.type, copy=False)
        return int(self.session.run(None, {self.input.name: tensor})[0].argmax())


def classify_in_task(batch: dict[str, Any], model: str) -> dict[str, Any]:
    # Ray sends the globals of this script with each function, so only an imported module can keep the network between runs.
    kept = vars(onnxruntime)
    if "benchmark_classifier" not in kept:
        kept["benchmark_classifier"] = Classifier(model)
    classifier: Classifier = kept["benchmark_classifier"]
    return classifier(batch)


def classify(variant: str, files: list[str], model: str, cores: int) -> list[int]:
    images = ray.data.read_binary_files(files, include_paths=True)
    if variant == "actors":
        results = images.map_batches(Classifier, fn_constructor_args=(model,), compute=ray.data.ActorPoolStrategy(size=cores))
    else:
        results = images.map_batches(classify_in_task, fn_args=(model,))
    rows = results.take_all()
    labels = {row["path"]: int(row["label"]) for row in rows}
    return [labels[file] for file in files]


def start_ray(cores: int) -> None:
    # Even without the dashboard and the usage statistics, Ray's API server asks the metadata addresses of three clouds where it
    # runs. No setting prevents that, and Ray Data works without the server.
    if not hasattr(Node, "start_api_server"):
        sys.exit(f"the API server of Ray {ray.__version__} cannot be turned off; install ray-core=2.54 from conda-forge")
    setattr(Node, "start_api_server", lambda *arguments, **options: None)
    # Ray would also ask a metadata address about any device that looks like a TPU.
    ray.init(address="local", num_cpus=cores, num_gpus=0, resources={"TPU": 0}, include_dashboard=False, log_to_driver=False)
    ray.data.DataContext.get_current().enable_progress_bars = False


def measure(variant: str, files: list[str], model: str, cores: int, warm_seconds: int, runs: int) -> dict[str, Any]:
    start = time.perf_counter()
    labels = classify(variant, files, model, cores)
    while time.perf_counter() - start < warm_seconds:
        classify(variant, files, model, cores)
    seconds = []
    for run in range(runs):
        start = time.perf_counter()
        labels = classify(variant, files, model, cores)
        seconds.append(time.perf_counter() - start)
        print(f"Run {run + 1} of {runs} with {variant} took {seconds[-1]:.2f} s.", file=sys.stderr, flush=True)
    return {"system": f"Ray Data with {variant}", "runs": seconds, "labels": labels}


def median_seconds(measured: dict[str, Any]) -> float:
    return float(statistics.median(measured["runs"]))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--files", type=Path, required=True, help="a file with the absolute path of one image in each line")
    parser.add_argument("--model", required=True)
    parser.add_argument("--cores", type=int, required=True)
    parser.add_argument("--warm-seconds", type=int, default=10)
    parser.add_argument("--runs", type=int, default=5)
    given = parser.parse_args()
    files = given.files.read_text(encoding="utf-8").splitlines()
    start_ray(given.cores)
    try:
        both = [measure(each, files, given.model, given.cores, given.warm_seconds, given.runs) for each in ("tasks", "actors")]
        print(json.dumps(min(both, key=median_seconds)), flush=True)
    finally:
        ray.shutdown()


if __name__ == "__main__":
    main()
