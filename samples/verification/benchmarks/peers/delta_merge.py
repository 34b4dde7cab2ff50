"""The merge of `akkord bench delta` on Spark with Delta Lake; one line of JSON.

Spark has all processors and listens on loopback only. Maven fetches the jars of Delta Lake.
"""

import argparse
import json
import os
import shutil
import statistics
import subprocess
import tempfile
import time
from pathlib import Path

from pyspark.sql import SparkSession

PROCESSORS = os.cpu_count() or 1
ARTIFACTS = ["io.delta:delta-spark_2.13:4.0.0", "io.delta:delta-storage:4.0.0"]
MERGE = "MERGE INTO delta.`{}` t USING parquet.`{}` s ON t.id = s.id WHEN MATCHED THEN UPDATE SET * WHEN NOT MATCHED THEN INSERT *"


def start(jars: Path) -> SparkSession:
    for artifact in ARTIFACTS:
        copy = ["mvn", "-q", "dependency:copy", f"-Dartifact={artifact}", f"-DoutputDirectory={jars}"]
        subprocess.run(copy, cwd=jars, check=True, stdout=subprocess.DEVNULL)
    os.environ["SPARK_LOCAL_IP"] = "127.0.0.1"
    settings = {
        "spark.ui.enabled": "false",
        "spark.ui.showConsoleProgress": "false",
        "spark.driver.host": "127.0.0.1",
        "spark.driver.memory": "6g",
        "spark.driver.extraClassPath": str(jars / "*"),
        "spark.sql.shuffle.partitions": str(2 * PROCESSORS),
        "spark.databricks.delta.snapshotPartitions": str(PROCESSORS),
        "spark.sql.extensions": "io.delta.sql.DeltaSparkSessionExtension",
        "spark.sql.catalog.spark_catalog": "org.apache.spark.sql.delta.catalog.DeltaCatalog",
        "spark.sql.warehouse.dir": str(jars / "warehouse"),
    }
    return SparkSession.builder.master(f"local[{PROCESSORS}]").config(map=settings).getOrCreate()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--data", type=Path, required=True)
    parser.add_argument("--cases", default="merge")
    parser.add_argument("--warm", type=int, default=1)
    parser.add_argument("--runs", type=int, default=5)
    given = parser.parse_args()
    with tempfile.TemporaryDirectory(dir=given.data) as scratch:
        spark = start(Path(scratch))
        runs = []
        for number in range(given.warm + given.runs):
            table = shutil.copytree(given.data / "table", Path(scratch, f"table-{number}"), copy_function=os.link)
            begin = time.perf_counter()
            spark.sql(MERGE.format(table, given.data / "changes"))
            runs.append(time.perf_counter() - begin)
        value = spark.sql(f"SELECT sum(amount) + count(*) FROM delta.`{table}`").collect()[0][0]
        spark.stop()
    print(json.dumps({"system": "spark", "case": "merge", "seconds": statistics.median(runs[given.warm :]), "value": value}))


if __name__ == "__main__":
    main()
