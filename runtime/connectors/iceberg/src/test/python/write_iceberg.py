"""Changes an Iceberg table with PyIceberg, saves what that library reads of each snapshot, and prints the snapshots."""

import sys
from datetime import UTC, date, datetime
from decimal import Decimal

import pyarrow as pa
import pyarrow.parquet as pq
from pyiceberg.catalog.sql import SqlCatalog
from pyiceberg.types import LongType, StringType

FOLDER = sys.argv[1]
catalog = SqlCatalog("test", uri="sqlite:///:memory:", warehouse=f"file://{FOLDER}")
catalog.create_namespace("shop")
table = catalog.create_table(
    "shop.orders",
    pa.schema(
        {
            "id": pa.int32(),
            "city": pa.string(),
            "day": pa.date32(),
            "amount": pa.decimal128(20, 2),
            "time": pa.timestamp("us", "UTC"),
            "note": pa.string(),
            "items": pa.list_(pa.struct({"count": pa.int32()})),
            "tags": pa.map_(pa.string(), pa.struct({"count": pa.int32()})),
        }
    ),
    location=f"file://{FOLDER}/orders",
)


def append(first: int) -> None:
    rows = [
        {
            "id": n,
            "city": ["New York", "a/b=50%+é", None][n % 3],
            "town": "Ulm",
            "day": date(2026, 1, 1 + n % 2),
            "amount": Decimal("0.25") * n,
            "time": datetime(2026, 1, 1, 0, 0, n, 999, UTC),
            "note": f"n{n}",
            "items": [{"count": n, "pieces": -n}] if n % 5 else None,
            "tags": [("a", {"count": n, "unit": "kg"})],
        }
        for n in range(first, first + 9)
    ]
    table.append(pa.Table.from_pylist(rows, table.schema().as_arrow()))


append(0)
with table.update_spec() as spec:
    spec.add_identity("day")
append(9)
table.delete("id in (1, 14)")
table.manage_snapshots().create_tag(table.current_snapshot().snapshot_id, "before").commit()
with table.update_schema() as schema:
    schema.rename_column("city", "town").rename_column("items.element.count", "pieces").delete_column("note")
    schema.update_column("id", LongType()).add_column(("tags", "value", "unit"), StringType())
with table.update_schema() as schema:
    schema.add_column("note", StringType()).add_column("city", StringType()).move_first("note")
with table.update_spec() as spec:
    spec.remove_field("day").add_identity("city")
append(18)
updated = table.scan("amount = 5.00").to_arrow().to_pylist()[0] | {"amount": Decimal(-1)}
table.overwrite(pa.Table.from_pylist([updated], table.schema().as_arrow()), "amount = 5.00")

for snapshot in table.snapshots():
    pq.write_table(table.scan(snapshot_id=snapshot.snapshot_id).to_arrow(), f"{FOLDER}/{snapshot.snapshot_id}.parquet")
    print(snapshot.snapshot_id)
