"""Makes xarray.zip, which has arrays as xarray and Dask save them. Each has expected.npy beside it, as these tools read it.

    python3 datasets.py ../resources/io/akkord/array
"""

import os
import pickle
import sys
import tempfile
import warnings
import zipfile

import dask.array as da
import numpy as np
import xarray as xr

warnings.filterwarnings("ignore")
KELVIN = np.array([280.5, 281.25, np.nan, 290.0, 275.75, 283.0])
COUNTS = np.array([0, 1, 2, 0, 4, 5])
ENCODINGS = {
    "packed": (KELVIN, dict(dtype="int16", scale_factor=0.01, add_offset=273.15, _FillValue=-32767)),
    "scaled": (KELVIN, dict(dtype="uint16", scale_factor=0.01, _FillValue=0)),
    "shifted": (KELVIN, dict(dtype="float32", add_offset=273.15)),
    "both": (KELVIN, dict(dtype="float32", scale_factor=0.1, add_offset=273.15)),
    "halved": (KELVIN, dict(dtype="float32", scale_factor=0.1)),
    "moved": (KELVIN, dict(dtype="int16", add_offset=273.15, _FillValue=-1)),
    "marked": (KELVIN, dict(_FillValue=-999.0)),
    "single": (KELVIN, dict(dtype="float32", _FillValue=9.96921e36)),
    "missing": (KELVIN, dict(dtype="float32", missing_value=1e20, _FillValue=None)),
    "short": (KELVIN, dict(dtype="int16", _FillValue=-1)),
    "long": (KELVIN, dict(dtype="int64", _FillValue=-(2**63))),
    "plain": (KELVIN, {}),
    "counts": (COUNTS, {}),
    "complex": (KELVIN * 1j, {}),
}

with tempfile.TemporaryDirectory() as made, zipfile.ZipFile(f"{sys.argv[1]}/xarray.zip", "w", zipfile.ZIP_DEFLATED) as out:
    for version in (2, 3):
        for name, (values, encoding) in ENCODINGS.items():
            path = f"{made}/zarr-{version}-{name}"
            dataset = xr.Dataset({"array": ("x", values)})
            dataset.to_zarr(path, zarr_format=version, consolidated=False, encoding={"array": encoding | dict(chunks=(2,))})
            np.save(f"{path}/expected.npy", xr.open_zarr(path, consolidated=False)["array"].values)
    for axis, protocol in ((0, 5), (1, 4), (2, 2)):
        path = f"{made}/stack-{axis}"
        os.mkdir(path)
        for length in (1, 2):  # The second stack is shorter, and leaves files of the first.
            da.to_npy_stack(f"{path}/array", da.arange(128, dtype="f8").reshape(4, 4, 8).rechunk(length), axis)
        with open(f"{path}/array/info", "r+b") as file:
            info = pickle.load(file)
            file.seek(0)
            file.truncate()
            pickle.dump(info, file, protocol)
        np.save(f"{path}/expected.npy", da.from_npy_stack(f"{path}/array").compute())
    for path in sorted(os.path.join(at, each) for at, _, files in os.walk(made) for each in files):
        out.write(path, os.path.relpath(path, made))
