"""The cases of `akkord bench tables` and `akkord bench bag` on Spark, Dask and pandas; one line of JSON for each system and case.

Each run goes from the files to the answer. A system has all processors, but for pandas, and listens on loopback only.
"""

import argparse
import json
import os
import shutil
import statistics
import tempfile
import time
from collections import Counter
from collections.abc import Callable
from pathlib import Path
from typing import Any, Protocol

import dask.bytes
import dask.dataframe
import numpy
import pandas
from distributed import Client
from pyspark.sql import SparkSession

PROCESSORS = os.cpu_count() or 1
TOP = 5
BLOCK_BYTES = 12 << 20
GROUPS = {"group-1k": "grp", "group-1m": "key"}
FACTS = {"id": "int64", "grp": "int32", "key": "int32", "x": "float64"}
TYPES = {"facts": FACTS, "weights": {"key": "int32", "w": "float64"}}


class System(Protocol):
    def group(self, files: Path, key: str) -> float: ...

    def join(self, files: Path) -> float: ...

    def sort(self, files: Path, out: Path) -> None: ...

    def words(self, text: Path) -> float: ...

    def close(self) -> None: ...


def count(block: bytes) -> Counter[bytes]:
    return Counter(block.split())


def top(counts: list[Counter[bytes]]) -> int:
    return sum(times for _, times in sum(counts, Counter()).most_common(TOP))


class Pandas:
    """Reads only the columns that it needs, and CSV by Arrow. Words are counted by plain Python."""

    def read(self, folder: Path, columns: list[str]) -> Any:
        if folder.parent.name == "parquet":
            return pandas.read_parquet(folder, columns=columns)
        files = sorted(folder.glob("*.csv"))
        return pandas.concat(pandas.read_csv(file, usecols=columns, engine="pyarrow") for file in files)

    def number(self, value: Any) -> float:
        return float(value)

    def group(self, files: Path, key: str) -> float:
        groups = self.read(files / "facts", [key, "x"]).groupby(key)["x"].agg(["sum", "mean"])
        return self.number((groups["sum"] * groups["mean"]).sum())

    def join(self, files: Path) -> float:
        rows = self.read(files / "facts", ["key", "x"]).merge(self.read(files / "weights", ["key", "w"]), on="key")
        return self.number((rows["x"] * rows["w"]).sum())

    def sort(self, files: Path, out: Path) -> None:
        out.mkdir()
        self.read(files / "facts", list(FACTS)).sort_values("x").to_parquet(out / "all.parquet", index=False)

    def words(self, text: Path) -> float:
        with text.open("rb") as lines:
            return top([count(b"".join(block)) for block in iter(lambda: lines.readlines(BLOCK_BYTES), [])])

    def close(self) -> None:
        pass


class Dask(Pandas):
    """A worker process for each processor."""

    def __init__(self) -> None:
        self.client = Client(n_workers=PROCESSORS, threads_per_worker=1, host="127.0.0.1", dashboard_address=None)

    def read(self, folder: Path, columns: list[str]) -> Any:
        if folder.parent.name == "parquet":
            return dask.dataframe.read_parquet(folder, columns=columns)
        return dask.dataframe.read_csv(folder / "*.csv", usecols=columns, dtype=TYPES[folder.name])

    def number(self, value: Any) -> float:
        return float(value.compute())

    def sort(self, files: Path, out: Path) -> None:
        self.read(files / "facts", list(FACTS)).sort_values("x").to_parquet(out, write_index=False)

    def words(self, text: Path) -> float:
        """A counter for each block, which is three times as fast as the frequencies of a bag."""
        _, (blocks,) = dask.bytes.read_bytes(str(text), delimiter=b"\n", blocksize=BLOCK_BYTES)
        return self.number(dask.delayed(top)([dask.delayed(count)(block) for block in blocks]))

    def close(self) -> None:
        self.client.close()


class Spark:
    """In one JVM; it is told the types of CSV, which spares it a pass."""

    def __init__(self) -> None:
        os.environ["SPARK_LOCAL_IP"] = "127.0.0.1"
        settings: dict[str, Any] = {
            "spark.ui.enabled": "false",
            "spark.ui.showConsoleProgress": "false",
            "spark.driver.host": "127.0.0.1",
            "spark.driver.memory": "6g",
            "spark.sql.shuffle.partitions": str(2 * PROCESSORS),
        }
        self.spark = SparkSession.builder.master(f"local[{PROCESSORS}]").config(map=settings).getOrCreate()

    def read(self, folder: Path) -> Any:
        if folder.parent.name == "parquet":
            return self.spark.read.parquet(str(folder))
        names = {"int64": "long", "int32": "int", "float64": "double"}
        schema = ", ".join(f"{column} {names[kind]}" for column, kind in TYPES[folder.name].items())
        return self.spark.read.csv(str(folder), schema=schema, header=True)

    def group(self, files: Path, key: str) -> float:
        query = f"SELECT sum(s * m) FROM (SELECT sum(x) AS s, avg(x) AS m FROM {{facts}} GROUP BY {key})"
        return float(self.spark.sql(query, facts=self.read(files / "facts")).collect()[0][0])

    def join(self, files: Path) -> float:
        rows = self.read(files / "facts").join(self.read(files / "weights"), "key")
        return float(rows.selectExpr("sum(x * w)").collect()[0][0])

    def sort(self, files: Path, out: Path) -> None:
        self.read(files / "facts").orderBy("x").write.parquet(str(out))

    def words(self, text: Path) -> float:
        words = self.spark.read.text(str(text)).selectExpr("explode(split(value, ' ')) AS word")
        most = words.groupBy("word").count().orderBy("count", ascending=False).take(TOP)
        return float(sum(row["count"] for row in most))

    def close(self) -> None:
        self.spark.stop()


SYSTEMS: dict[str, Callable[[], System]] = {"pandas": Pandas, "dask": Dask, "spark": Spark}


def checksum(folder: Path) -> float:
    """Depends on the order of the rows. Dask numbers its parts without leading zeros."""
    files = sorted(folder.glob("*.parquet"), key=lambda file: (len(file.name), file.name))
    x = numpy.concatenate([pandas.read_parquet(file, columns=["x"])["x"].to_numpy() for file in files])
    return float((x * numpy.arange(1, len(x) + 1)).sum())


def once(system: System, case: str, data: Path, out: Path) -> tuple[float, float]:
    """Seconds, and the answer."""
    what, _, form = case.rpartition("-")
    start = time.perf_counter()
    if what == "sort":
        system.sort(data / form, out)
        seconds = time.perf_counter() - start
        value = checksum(out)
        shutil.rmtree(out)
        return seconds, value
    if case == "words":
        value = system.words(data / "words" / "00.txt")
    elif what == "join":
        value = system.join(data / form)
    else:
        value = system.group(data / form, GROUPS[what])
    return time.perf_counter() - start, value


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--data", type=Path, required=True)
    parser.add_argument("--cases", required=True)
    parser.add_argument("--warm", type=int, default=1)
    parser.add_argument("--runs", type=int, default=3)
    given = parser.parse_args()
    for name, start in SYSTEMS.items():
        system = start()
        with tempfile.TemporaryDirectory() as scratch:
            for case in given.cases.split(","):
                runs = [once(system, case, given.data, Path(scratch, "sorted")) for _ in range(given.warm + given.runs)]
                seconds = statistics.median(seconds for seconds, _ in runs[given.warm :])
                print(json.dumps({"system": name, "case": case, "seconds": seconds, "value": runs[-1][1]}), flush=True)
        system.close()


if __name__ == "__main__":
    main()
