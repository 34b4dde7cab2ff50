"""Reads each table X of a folder with pandas, Polars and pyarrow, and compares it with X.expected.parquet.

The readers are told not to guess, so that the comparison is about what the files contain.
"""

import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pandas
import polars
import pyarrow
import pyarrow.csv
import pyarrow.json
import pyarrow.parquet

EXPECTED = ".expected.parquet"
Readings = Iterator[tuple[str, dict[str, list[Any]]]]


def read_parquet(path: Path) -> Readings:
    frame = pandas.read_parquet(path, dtype_backend="pyarrow")
    yield "pandas", {name: pyarrow.array(frame[name].array).to_pylist() for name in frame}
    yield "Polars", polars.read_parquet(path).to_dict(as_series=False)
    yield "pyarrow", pyarrow.parquet.read_table(path).to_pydict()


def read_csv(file: Path, names: list[str]) -> Readings:
    sep = "," if file.suffix == ".csv" else "\t"
    yield "pandas", pandas.read_csv(file, sep=sep, dtype=str, na_filter=False, skip_blank_lines=False).to_dict("list")
    # Polars leaves doubled quotes in names as they are.
    columns = polars.read_csv(file, separator=sep, infer_schema=False).to_dict(as_series=False)
    yield "Polars", {name.replace('""', '"'): values for name, values in columns.items()}
    yield "pyarrow", pyarrow.csv.read_csv(
        file,
        parse_options=pyarrow.csv.ParseOptions(delimiter=sep, newlines_in_values=True, ignore_empty_lines=False),
        convert_options=pyarrow.csv.ConvertOptions(column_types=dict.fromkeys(names, pyarrow.string())),
    ).to_pydict()


def read_json(file: Path) -> Readings:
    lines = file.suffix == ".jsonl"
    text = file.read_text(encoding="utf-8")
    for value in text.splitlines() if lines else [text]:
        json.loads(value, parse_constant=lambda word: sys.exit(f"{file}: {word} is not JSON"))
    frame = pandas.read_json(file, lines=lines, dtype=False, convert_axes=False, precise_float=True)
    yield "pandas", frame.astype(object).where(frame.notna(), None).to_dict("list")
    yield "Polars", (polars.read_ndjson(file) if lines else polars.read_json(file)).to_dict(as_series=False)
    # pyarrow reads neither arrays nor columns with both numbers and strings.
    if lines and "NaN" not in text and "Infinity" not in text:
        yield "pyarrow", pyarrow.json.read_json(file).to_pydict()


def is_same(read: Any, written: Any) -> bool:
    if written is None or read is None:
        return written is None and read in (None, "")
    if isinstance(written, str):
        return bool(read == written)
    if isinstance(written, bool):
        return str(read).lower() in (str(written).lower(), str(float(written)))
    if isinstance(written, (int, float)):
        return repr(float(read)) == repr(float(written))
    return bool(pandas.Timestamp(read) == pandas.Timestamp(written))


def differences(path: Path) -> Iterator[str]:
    expected = pyarrow.parquet.read_table(f"{path}{EXPECTED}").to_pydict()
    [file] = path.glob("part-*") if path.is_dir() else [path]
    if path.suffix == ".parquet":
        readings = read_parquet(path)
    else:
        readings = read_json(file) if "json" in path.suffix else read_csv(file, list(expected))
    for reader, columns in readings:
        if list(columns) != list(expected) or not all(
            len(columns[name]) == len(values) and all(map(is_same, columns[name], values))
            for name, values in expected.items()
        ):
            yield f"{reader} reads {path.name} as {columns}, not as {expected}"


if __name__ == "__main__":
    tables = [Path(str(file).removesuffix(EXPECTED)) for file in Path(sys.argv[1]).glob(f"*{EXPECTED}")]
    found = [line for table in tables for line in differences(table)] if tables else ["there is no table"]
    print("\n".join(found), end="")
