"""Saves what Spark reads of the last version of Delta tables. The first argument is the class path of Delta Lake."""

import os
import sys

import pyspark
from pyspark.sql import SparkSession

# Spark 4.1 supports Java only up to 21, so its environment has a JDK of its own.
os.environ["JAVA_HOME"] = os.path.join(sys.prefix, "lib", "jvm")
os.environ["SPARK_LOCAL_IP"] = "127.0.0.1"
# Delta Lake depends on older versions of some of Spark's libraries, so those of Spark come first.
SPARK_JARS = os.path.join(os.path.dirname(pyspark.__file__), "jars", "*")
SETTINGS = {
    "spark.ui.enabled": "false",
    "spark.ui.showConsoleProgress": "false",
    "spark.driver.host": "127.0.0.1",
    "spark.driver.extraClassPath": os.pathsep.join([SPARK_JARS, sys.argv[1]]),
    "spark.sql.extensions": "io.delta.sql.DeltaSparkSessionExtension",
    "spark.sql.catalog.spark_catalog": "org.apache.spark.sql.delta.catalog.DeltaCatalog",
    "spark.sql.parquet.outputTimestampType": "TIMESTAMP_MICROS",
    "spark.sql.warehouse.dir": f"{sys.argv[2]}-warehouse",
    "spark.databricks.delta.snapshotPartitions": "1",
}

spark = SparkSession.builder.master("local[1]").config(map=SETTINGS).getOrCreate()
for table in sys.argv[2:]:
    spark.read.format("delta").load(table).coalesce(1).write.parquet(f"{table}-spark")
spark.stop()
