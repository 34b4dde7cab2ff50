"""Changes a Delta table with deltalake, saves what that library reads of each version, and prints the versions."""

import sys
from datetime import UTC, date, datetime
from decimal import Decimal

import pyarrow as pa
import pyarrow.parquet as pq
from deltalake import DeltaTable, write_deltalake

TABLE = f"{sys.argv[1]}/orders"


def append(first: int, is_wider: bool = False) -> None:
    more: dict[str, object] = {"note": "new"} if is_wider else {}
    rows: list[dict[str, object]] = [
        {
            "id": n,
            "city": ["New York", "a/b=50%+é", None, "01"][n % 4],
            "order day": date(2026, 1, 1 + n % 2),
            "amount": Decimal("12345678901234567.89") + n,
            "huge": Decimal(10**25 + n),
            "time": datetime(2026, 1, 1, 0, 0, n, 999, UTC),
            "local": datetime(2026, 1, 1, n % 24),
            "items": [dict[str, object](count=n) | more] if n % 5 else None,
            **more,
        }
        for n in range(first, first + 12)
    ]
    write_deltalake(TABLE, pa.Table.from_pylist(rows), mode="append", schema_mode="merge", partition_by=["city", "order day"])


append(0)
append(12)
DeltaTable(TABLE).update({"amount": "-1"}, predicate="id % 7 = 0")
DeltaTable(TABLE).delete("id in (1, 14)")
DeltaTable(TABLE).create_checkpoint()
append(24, is_wider=True)
DeltaTable(TABLE).optimize.compact()
DeltaTable(TABLE).delete()
replacement = pa.table({"id": ["x"], "city": ["Ulm"], "order day": [date(2026, 2, 1)]})
write_deltalake(TABLE, replacement, mode="overwrite", schema_mode="overwrite")

for commit in DeltaTable(TABLE).history():
    version = commit["version"]
    pq.write_table(DeltaTable(TABLE, version=version).to_pyarrow_table(), f"{sys.argv[1]}/{version}.parquet")
    print(version, commit["timestamp"])
