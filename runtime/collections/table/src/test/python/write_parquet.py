"""Writes Parquet files with what only Arrow produces into the folder that is its argument."""

import sys
from datetime import datetime
from decimal import Decimal

import pyarrow as pa
import pyarrow.parquet as pq


def write(name: str, columns: dict[str, object], **options: object) -> None:
    pq.write_table(pa.table(columns), f"{sys.argv[1]}/{name}.parquet", **options)


write(
    "durations",
    {
        "nested": pa.array([{"n": 1, "laps": [90]}], pa.struct([("n", pa.int64()), ("laps", pa.list_(pa.duration("s")))])),
        "ms": pa.array([1500], pa.duration("ms")),
        "ns": pa.array([-2000], pa.duration("ns")),
        "fine": pa.array([1], pa.duration("ns")),
    },
)
write(
    "decimals",
    {
        "fits": pa.array([Decimal("1234567890123456789.01"), Decimal("-0.05")], pa.decimal256(50, 2)),
        "bignumeric": pa.array([Decimal("-1234.5"), None], pa.decimal256(76, 38)),
        "too_fine": pa.array([Decimal("1e-21"), None], pa.decimal256(76, 38)),
        "just_over": pa.array([Decimal(10**38), None], pa.decimal256(40, 0)),
        "sign_bit": pa.array([Decimal(2**128 - 5), None], pa.decimal256(40, 0)),
        "far_over": pa.array([Decimal(10**50), None], pa.decimal256(60, 0)),
    },
)
nanoseconds = pa.timestamp("ns")
write(
    "int96",
    {
        "coarse": pa.array([datetime(9999, 12, 31, 1, 2, 3, 4), datetime(2020, 1, 1)], pa.timestamp("us")),
        "fine": pa.array([None, 1], nanoseconds),
        "nested": pa.array(
            [None, {"n": 1, "laps": [[("a", 1000), ("b", 1001)]]}],
            pa.struct([("n", pa.int64()), ("laps", pa.list_(pa.map_(pa.string(), nanoseconds)))]),
        ),
    },
    use_deprecated_int96_timestamps=True,
)
for unit in ("s", "ms"):
    write(f"unit-{unit}", {"d": pa.array([1], pa.duration(unit))})
write("nan", {"x": [1.0, float("nan")]})
for pages in ("1.0", "2.0"):
    write(
        f"brotli-{pages}",
        {"n": range(9000), "words": [None if n % 3 == 0 else [f"w{n % 7}"] for n in range(9000)]},
        compression="brotli",
        data_page_version=pages,
        data_page_size=500,
        row_group_size=4000,
        write_page_index=True,
        write_page_checksum=True,
    )
