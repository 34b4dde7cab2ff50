"""Creates Delta tables with various properties for statistics, or reports what deltalake makes of them after some appends."""

import datetime
import decimal
import sys
from pathlib import Path

import pyarrow as pa
import pyarrow.dataset as ds
import pyarrow.parquet as pq
from deltalake import DeltaTable, write_deltalake

STRUCTS = {"delta.checkpoint.writeStatsAsStruct": "true"}
TABLES = {
    "named": {"delta.dataSkippingNumIndexedCols": "1", "delta.dataSkippingStatsColumns": "id,name,home"},
    "structs": STRUCTS,
    "only-structs": STRUCTS | {"delta.checkpoint.writeStatsAsJson": "false"},
}


def create(table: Path, properties: dict[str, str]) -> str:
    row = {
        "id": pa.array([0], pa.int64()),
        "ratio": pa.array([0.5], pa.float32()),
        "amount": pa.array([decimal.Decimal(1)], pa.decimal128(38, 9)),
        "time": pa.array([datetime.datetime(2025, 1, 1)], pa.timestamp("us", "UTC")),
        "name": ["n0"],
        "home": [{"zip": 0}],
        "day": [datetime.date(2025, 1, 1)],
    }
    expiring = {"delta.checkpointInterval": "2", "delta.logRetentionDuration": "interval 0 seconds"}
    write_deltalake(table, pa.table(row), partition_by=["day"], configuration={**expiring, **properties})
    return table.name


def check(table: Path) -> str:
    log = table / "_delta_log"
    adds = [add for add in pq.read_table(max(log.glob("*.checkpoint.parquet")))["add"].to_pylist() if add]
    structs = "no structs"
    if "stats_parsed" in adds[0]:
        by_id = {add["stats_parsed"]["maxValues"]["id"]: add for add in adds}
        first = by_id[1]
        structs = f"ids {sorted(by_id)}, {first['stats_parsed']['minValues']['amount']}, {first['partitionValues_parsed']['day']}"
    rows = DeltaTable(table).to_pyarrow_dataset()
    found = [rows.count_rows(filter=wanted) for wanted in (ds.field("id") == 1, ds.field("name") == "n5", ds.field("home", "zip") == 3)]
    json = "JSON" if adds[0]["stats"] else "no JSON"
    return f"{table.name}: log from {int(min(log.glob('*.json')).stem)}, {structs}, {json}, finds {found}"


for name, given in TABLES.items():
    place = Path(sys.argv[2], name)
    print(create(place, given) if sys.argv[1] == "create" else check(place))
