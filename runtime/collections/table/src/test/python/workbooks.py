"""Writes random workbooks with openpyxl, and what pandas reads from each as Parquet. Arguments: a folder and a seed."""

import datetime
import random
import sys

import openpyxl
import pandas


def random_row(number: int) -> list[object]:
    moment = datetime.datetime(1905, 1, 1) + datetime.timedelta(milliseconds=random.randrange(5 * 10**12))
    values: list[object] = [
        random.randrange(-(10**14), 10**14),
        random.uniform(-1, 1) * 10.0 ** random.randrange(-30, 14),
        "x" + "".join(random.choices("a <&'\n\u0142\U0001f600", k=random.randrange(6))),
        random.random() < 0.5,
        moment.date(),
        moment,
        moment.time(),
    ]
    return [number] + [value if random.random() < 0.9 else None for value in values]


def write(path: str, epoch: datetime.datetime, iso_dates: bool) -> None:
    book = openpyxl.Workbook(iso_dates=iso_dates)
    book.epoch = epoch
    book.active.append(["id", "whole", "real", "text", "flag", "day", "moment", "clock"])
    for number in range(200):
        book.active.append(random_row(number))
    book.save(path + ".xlsx")
    pandas.read_excel(path + ".xlsx", dtype={"flag": "boolean"}).to_parquet(path + ".parquet")


random.seed(int(sys.argv[2]))
write(sys.argv[1] + "/1900", datetime.datetime(1899, 12, 30), False)
write(sys.argv[1] + "/1904", datetime.datetime(1904, 1, 1), False)
write(sys.argv[1] + "/iso", datetime.datetime(1899, 12, 30), True)
