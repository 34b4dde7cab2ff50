"""Prints the rows that Polars gives for each program of TableProgramsTest, one program per line."""

import sys
from pathlib import Path

import polars
from polars import DataFrame, col


def sort(frame: DataFrame, key: str, direction: str) -> DataFrame:
    return frame.sort(key, descending=direction == "desc", nulls_last=True, maintain_order=True)


def window(frame: DataFrame, target: str, function: str, group: str, key: str, direction: str) -> DataFrame:
    rows = frame.with_row_index("place").with_columns(polars.lit(0).alias("-"))
    rows = sort(rows, key, direction).with_columns(number=polars.int_range(1, polars.len() + 1).over(group))
    value = {
        "lag": col("x").shift(1).over(group),
        "lead": col("id").shift(-2).over(group),
        "number": col("number"),
        "rank": col("number").min().over(list(dict.fromkeys([group, key]))),
        "running": col("id").cum_sum().over(group),
        "rolling": col("id").rolling_sum(3, min_samples=1).over(group),
        "total": col("id").sum().over(group),
        "first": col("id").first().over(group),
    }[function]
    return rows.with_columns(value.alias(target)).sort("place").select(frame.columns)


def apply(frame: DataFrame, step: list[str]) -> DataFrame:
    match step:
        case ["sort", key, direction]:
            return sort(frame, key, direction)
        case ["window", *arguments]:
            return window(frame, *arguments)
        case ["filter", name]:
            return frame.filter(col(name) % 3 != 1)
        case ["among", name]:
            return frame.filter(col(name).is_in(list(range(2, 30))))
        case ["compute", name]:
            return frame.with_columns(((col("id") + col("b")) % 7).alias(name))
        case ["limit", rows]:
            return frame.head(int(rows))
        case ["unique", name]:
            return frame.unique(name, keep="first", maintain_order=True)
        case ["fill"]:
            return frame.fill_null(3)
        case ["dropNulls", name]:
            return frame.drop_nulls(name)
        case ["append"]:
            return polars.concat([frame, frame.filter(col("a") == 1)])
        case ["join"]:
            right = frame.filter(col("id") % 29 == 0).select("a", "x")
            return frame.drop("x").join(right, on="a", how="left", maintain_order="left_right").head(2 * len(SOURCE))
        case ["group"]:
            return frame.group_by("b", "a").agg(col("id").min(), col("x").first()).sort("b", "a", nulls_last=True)
        case ["head"]:
            return frame.head(9)
        case _:
            return frame


FOLDER = Path(sys.argv[1])
SOURCE = polars.read_parquet(FOLDER / "whole.parquet")
for program in (FOLDER / "programs.txt").read_text().splitlines():
    result = SOURCE
    for words in program.split(","):
        result = apply(result, words.split())
    cells = result.select("id", "a", "b", "x").rows()
    print(",".join(" ".join("null" if cell is None else str(cell) for cell in row) for row in cells))
