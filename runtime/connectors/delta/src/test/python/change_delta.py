"""Changes Delta tables with deltalake as a file of steps says, or saves what deltalake reads of each of their versions."""

import sys
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq
from deltalake import DeltaTable, QueryBuilder, write_deltalake


def change(table: str, operation: str, source: str, condition: str, keys: str) -> None:
    stored = pq.read_table(source)
    rows = stored.cast(pa.schema([field.with_nullable(True) for field in stored.schema]))
    if operation == "APPEND":
        write_deltalake(table, rows, mode="append", schema_mode="merge", partition_by=keys.split(",") if keys else None)
    elif operation == "OVERWRITE":
        write_deltalake(table, rows, mode="overwrite")
    elif operation == "REPLACE":
        write_deltalake(table, rows, mode="overwrite", predicate=condition)
    elif operation == "MERGE":
        merge = DeltaTable(table).merge(rows, "t.id = s.id", source_alias="s", target_alias="t")
        merge.when_matched_update_all().when_not_matched_insert_all().execute()
    elif operation == "DELETE":
        DeltaTable(table).delete(condition)
    elif operation == "COMPACT":
        DeltaTable(table).optimize.compact()
        # A checkpoint of deltalake 1.5 is not valid Parquet if a removed file has a NULL partition value.
        if "city" not in keys:
            DeltaTable(table).create_checkpoint()
    else:
        raise ValueError(operation)


def save_versions(table: str) -> None:
    for version in range(DeltaTable(table).version() + 1):
        rows = pa.table(QueryBuilder().register("t", DeltaTable(table, version=version)).execute("SELECT * FROM t").read_all())
        pq.write_table(rows.cast(pa.schema(DeltaTable(table, version=version).schema().to_arrow())), f"{table}-{version}.parquet")


for line in Path(sys.argv[1]).read_text().splitlines():
    fields = line.split("\t")
    print(fields[0], fields[1], flush=True)
    if fields[1] == "SAVE":
        save_versions(fields[0])
    else:
        change(*fields)
