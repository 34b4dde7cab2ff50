"""Runs the pipeline of `akkord bench images` on Dask with OpenCV, with one task per image, and prints one line of JSON.

If the folder of the images does not exist, it is generated first.
"""

import argparse
import json
import statistics
import tempfile
import time
from pathlib import Path
from typing import Any

import cv2
import numpy

from dask_tasks import settle, start_cluster

WIDTH, HEIGHT = 640, 480
RUNS = 3


def draw(seed: int) -> Any:
    """Returns circles and rectangles on a noisy gradient."""
    random = numpy.random.default_rng(seed)
    y, x = numpy.mgrid[0:HEIGHT, 0:WIDTH]
    image = numpy.stack([(x * random.random() + y * random.random()) % 256 for _ in range(3)], -1).astype("uint8")
    for _ in range(6):
        colors = random.integers(0, 256, (2, 3)).tolist()
        center, corner, opposite = random.integers(0, (WIDTH, HEIGHT), (3, 2)).tolist()
        cv2.circle(image, center, int(random.integers(10, 90)), colors[0], -1)
        cv2.rectangle(image, corner, opposite, colors[1], -1)
    return numpy.clip(image + random.integers(-6, 7, image.shape, dtype="int16"), 0, 255).astype("uint8")


def write(file: Path, image: Any) -> None:
    if not cv2.imwrite(str(file), image, [cv2.IMWRITE_JPEG_QUALITY, 90] if file.suffix == ".jpg" else []):
        raise OSError(f"{file} cannot be written")


def generate(folder: Path, count: int) -> None:
    """Writes PNG and JPEG files in turn. The folder appears only when it is complete."""
    draft = folder.with_name(folder.name + ".partial")
    draft.mkdir(parents=True, exist_ok=True)
    for number in range(count):
        write(draft / f"{number:04d}.{'jpg' if number % 2 else 'png'}", draw(number))
    draft.rename(folder)


def process(source: Path, out: Path) -> None:
    cv2.setNumThreads(1)
    gray = cv2.cvtColor(cv2.convertScaleAbs(cv2.imread(str(source)), alpha=0.5), cv2.COLOR_BGR2GRAY)
    write(out / f"{source.name}.jpg", cv2.resize(cv2.Canny(gray, 40, 100), (100, 100), interpolation=cv2.INTER_AREA))


def run(client: Any, files: list[Path]) -> float:
    with tempfile.TemporaryDirectory() as out:
        start = time.perf_counter()
        client.gather(client.map(process, files, out=Path(out), pure=False))
        seconds = time.perf_counter() - start
    settle(client)
    return seconds


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--images", type=Path, required=True)
    parser.add_argument("--count", type=int, default=1000, help="the number of images to generate")
    given = parser.parse_args()
    if not given.images.exists():
        generate(given.images, given.count)
    files = sorted(given.images.resolve().iterdir())
    with start_cluster() as client:
        runs = [run(client, files) for _ in range(1 + RUNS)]
    print(json.dumps({"images": len(files), "seconds": statistics.median(runs[1:])}), flush=True)


if __name__ == "__main__":
    main()
