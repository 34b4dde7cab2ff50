"""Runs the queries of `akkord bench tpch-peers` once each on Spark, and prints one line of JSON for each query.

Spark has all processors and listens on loopback only. The times exclude its start and the listing of the files.
"""

import argparse
import json
import os
import re
import tempfile
import time
from decimal import Decimal
from pathlib import Path

from pyspark.sql import SparkSession

PROCESSORS = os.cpu_count() or 1


def start(scratch: str) -> SparkSession:
    os.environ["SPARK_LOCAL_IP"] = "127.0.0.1"
    settings = {
        "spark.ui.enabled": "false",
        "spark.ui.showConsoleProgress": "false",
        "spark.driver.host": "127.0.0.1",
        "spark.driver.memory": "6g",
        "spark.sql.shuffle.partitions": str(2 * PROCESSORS),
        "spark.sql.warehouse.dir": scratch,
    }
    return SparkSession.builder.master(f"local[{PROCESSORS}]").config(map=settings).getOrCreate()


def read(query: Path) -> str:
    """Spark writes a decimal literal without its type."""
    return re.sub(r"(?i)\bdecimal '([\d.]+)'", r"\1", query.read_text(encoding="utf-8"))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--data", type=Path, required=True, help="a folder with a folder of Parquet files for each table")
    parser.add_argument("--queries", type=Path, required=True, help="a folder with one SQL file for each query")
    given = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch:
        spark = start(scratch)
        for table in filter(Path.is_dir, given.data.iterdir()):
            spark.read.parquet(str(table)).createOrReplaceTempView(table.name)
        for query in sorted(given.queries.glob("*.sql")):
            sql = read(query)
            begin = time.perf_counter()
            rows = spark.sql(sql).collect()
            seconds = time.perf_counter() - begin
            total = sum(float(value) for row in rows for value in row if isinstance(value, (int, float, Decimal)))
            answer = {"system": "spark", "case": query.stem, "seconds": seconds, "rows": len(rows), "value": total}
            print(json.dumps(answer), flush=True)
        spark.stop()


if __name__ == "__main__":
    main()
