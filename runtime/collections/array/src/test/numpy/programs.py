"""Says what NumPy gives for steps of array programs: a line in, a line out. The programs are made by ProgramsTest.

A line is NAME ; CALL ; EXPRESSION ; ALLOWED ; VALUE: EXPRESSION is evaluated with x, y, z for the arrays of the call and p for
its numbers, ALLOWED with r for the result; VALUE is what later steps take for NAME. An answer is RESULT ; ALLOWED, how far the
other result may be off, or refused ; WHY.
"""

import os
import re
import sys
import warnings

# NumPy 1.24 to 1.26 can promote as NumPy 2 does.
os.environ["NPY_PROMOTION_STATE"] = "weak"
import numpy as np  # noqa: E402

TYPES = {"boolean": "?", "int": "<i4", "long": "<i8", "float": "<f4", "double": "<f8", "complex": "<c16"}
NAMES = {np.dtype(code): name for name, code in TYPES.items()}
SINGLE, DOUBLE = np.finfo("f4"), np.finfo("f8")


def read(text):
    kind, shape, data = text.split(" ")
    lengths = [int(length) for length in shape.split(",") if length != "-"]
    return np.frombuffer(bytes.fromhex(data.strip("-")), TYPES[kind]).reshape(lengths).copy()


def write(array):
    array = np.asarray(array)
    shape = ",".join(map(str, array.shape)) or "-"
    return f"{NAMES[array.dtype.newbyteorder('<')]} {shape} {array.tobytes().hex() or '-'}"


class Undecided(Exception):
    """Rounding decides what comes."""


# What expressions are made of.


def f(x):
    """Whole numbers as doubles: functions of them are doubles here, of booleans too."""
    return x.astype("f8") if x.dtype.kind in "bui" else x


def fractions(x, y):
    """Real parts, where at least one has to have fractions: of two booleans none has."""
    return (f(x.real), y.real) if x.dtype == y.dtype == bool else (x.real, y.real)


def f8(x):
    return x.real.astype("f8")


def wide(x):
    """Transforms are of doubles here, and of complex numbers made of them."""
    return x.astype("f8") if x.dtype == "f4" else x


def real(x):
    return x.real


def axes(p):
    return tuple(p) or None


def mag(x):
    """Sizes of numbers, or of the parts that are finite; those that are not decide by themselves."""
    if np.iscomplexobj(x):
        return np.hypot(mag(x.real), mag(x.imag))
    return np.where(np.isfinite(x), np.abs(f(np.asarray(x))), 0).astype("f8")


def joined(x, y):
    r = np.empty(np.broadcast(x, y).shape, "c16")
    r.real, r.imag = x, y.real
    return r


def finite(x):
    if not np.isfinite(x).all():
        raise np.linalg.LinAlgError("SVD did not converge")
    return f8(x)


def padded(x, p):
    widths = list(zip(p[1::2], p[2::2]))
    mode = ["constant", "edge", "reflect", "symmetric", "wrap"][p[0]]
    return np.pad(x, widths, mode, **({"constant_values": 1} if p[0] == 0 else {}))


def greatest(x, boundary):
    wide = padded(x, [boundary, 1, 1]) if boundary else np.pad(x, 1)
    return np.maximum(np.maximum(wide[:-2], wide[2:]), x)


def top(x, k, axis):
    ordered = np.sort(x, axis)
    return np.take(np.flip(ordered, axis) if k > 0 else ordered, range(abs(k)), axis)


def positive(x):
    return f8(x) @ f8(x).T + np.eye(len(x))


def triangle(x):
    if not np.isfinite(x).all():
        raise Undecided
    return np.tril(x, -1) + 9 * np.eye(len(x))


def solved(x, y):
    """A matrix with a NaN gives nothing else here, whatever the order of elimination."""
    if np.isnan(x).any():
        return np.full(y.shape, np.nan)
    if not np.isfinite(x).all() or not np.linalg.cond(f8(x)) < 1e12:
        raise Undecided
    return np.linalg.solve(f8(x), f8(y))


def least(x, y):
    if not np.isfinite(x).all() or not np.linalg.cond(f8(x)) < 1e6:
        raise Undecided
    return np.linalg.lstsq(f8(x), f8(y), rcond=None)[0]


class Near:
    """How far a result may be off: units of its last place, or of the last place of what it is a sum of."""

    def __init__(self, result):
        self.whole = result.dtype.kind in "bi"
        self.type = SINGLE if result.dtype == "f4" else DOUBLE

    def __call__(self, size, steps=4):
        size = np.asarray(size, "f8")
        if self.whole:
            return np.zeros(size.shape)
        off = max(4, steps) * float(self.type.eps) * size + float(self.type.smallest_subnormal)
        return np.where(size < float(self.type.max) / 4, off, np.inf)


def bounds(r):
    """What ALLOWED is made of, beside a result."""
    near = Near(r)

    def parts(size, *arrays):
        """Parts of complex products are differences; if one is infinite the other may be NaN."""
        if r.dtype != "c16":
            return 0
        return near(size) if all(np.isfinite(x).all() for x in arrays) else np.inf

    def fitting(x):
        """NumPy leaves numbers beyond the range of a whole type to the processor, so it has no value to compare with."""
        most = {"i4": 2.0**31, "i8": 2.0**63}.get(r.dtype.str[1:], np.inf) if x.dtype.kind == "f" else np.inf
        return np.where(np.abs(x) < most, 0, np.inf) if most < np.inf else np.zeros(x.shape)

    def rounded(x, decimals):
        """Whole numbers are rounded exactly here, by way of doubles in NumPy; beyond the range both are anything."""
        most = {"i4": 2.0**31, "i8": 2.0**53}.get(x.dtype.str[1:], np.inf)
        return np.where(mag(x) + 10.0**-decimals < most, 0, np.inf)

    def powers(x, y):
        if r.dtype != "c16":
            return near(mag(r))
        if not np.isfinite(x).all() or not np.isfinite(y).all():
            return np.inf
        with np.errstate(all="ignore"):
            return np.where(np.isfinite(r), near(mag(r) * (1 + mag(y * np.log(x + 0j)))), np.inf)

    def products(x, reduce):
        """Parts of the product may leave the range of numbers, in one order or another."""
        size = mag(x)
        large, small = reduce(np.maximum(size, 1)), reduce(np.where(size > 0, np.minimum(size, 1), 1))
        inside = (large < float(near.type.max)) & (small > float(near.type.tiny))
        if x.dtype == "c16":
            inside = inside & np.isfinite(x).all()
        return near(np.where(inside | near.whole, mag(r), np.inf), 2 * x.size)

    def variances(x, axis):
        if x.dtype == "c16" and np.isinf(x).any():
            return np.inf
        x = np.where(np.isfinite(x), f(x), 0)
        size = np.max(mag(x), initial=0)
        spread = np.var(x, axis=axis)
        return near(spread, x.size) + near(size) * np.sqrt(spread) * x.size + near(size, x.size) ** 2

    def roots(off):
        off = np.nan_to_num(off, nan=np.inf, posinf=np.inf)
        return near(mag(r)) + np.where(off > 0, off / np.maximum(mag(r), np.sqrt(off)), 0)

    def between(x, percents, axis):
        low, high = (np.percentile(f8(x), percents, axis=axis, method=method) for method in ("lower", "higher"))
        # Beside an infinity, NumPy's NaN comes from inf - inf or 0 * inf in its formula, and not from the data.
        endless = np.isnan(r) & ~np.isnan(low)
        return np.where(endless, np.inf, near(np.maximum(mag(low), mag(high))))

    def covariances(x):
        size = np.max(mag(x), initial=0)
        return near(size**2, x.size)

    def correlations(x):
        deviations = np.std(f8(x), axis=0, ddof=1)
        return covariances(x) / np.outer(deviations, deviations) + near(1)

    def dotted(x, y, product, regrouped=False):
        """Parts of complex products, and sums taken before products, turn what is infinite into NaN or not."""
        if (regrouped or r.dtype == "c16") and not (np.isfinite(x).all() and np.isfinite(y).all()):
            return np.inf
        return near(product(mag(x), mag(y)), x.size + y.size)

    def norms(x):
        return near(np.linalg.norm(mag(x)), 4 * x.size) if np.isfinite(x).all() else np.inf

    def systems(x, y, r, power=1):
        if not np.isfinite(x).all() or not np.isfinite(y).all():
            return np.where(np.isnan(x).any() & np.isnan(r), 0, np.inf)
        size = np.max(mag(r), initial=0) + np.max(mag(y), initial=0) / np.linalg.norm(f8(x), 2)
        return near(size * np.linalg.cond(f8(x)) ** power, 4 * x.size)

    def determinants(x):
        rows = np.prod(np.linalg.norm(mag(x), axis=1))
        return near(rows, 4 * x.size) if np.isfinite(x).all() or np.isnan(r) else np.inf

    def waves(x):
        return near(np.sum(mag(x)), 4 * np.log2(8 * x.size)) if np.isfinite(x).all() else np.inf

    return {name: bound for name, bound in locals().items() if name != "r"} | {"r": r}


def answer(call, expression, allowed, values):
    arguments = eval("[" + call[call.index("(") + 1 : -1] + "]", {"NaN": np.nan, "Infinity": np.inf}, values)
    names = dict(zip("xyz", (one for one in arguments if isinstance(one, np.ndarray))))
    names.update(globals(), p=[one for one in arguments if not isinstance(one, np.ndarray)])
    try:
        result = np.asarray(eval(expression, names))
        write(result)  # there is no type of 8 or 16 bits here
    except Undecided:
        return "undecided"
    except Exception as error:  # whatever NumPy refuses it with
        return "refused ; " + re.sub(r"\s+", " ", f"{type(error).__name__}: {error}")
    if allowed == "exact":
        return write(result) + " ; exact"
    names.update(bounds(result))
    off = np.nan_to_num(np.asarray(eval(allowed, names), "f8"), nan=np.inf, posinf=np.inf)
    return write(result) + " ; " + write(np.broadcast_to(off, result.shape))


def main():
    warnings.filterwarnings("ignore")
    np.seterr(all="ignore")
    # LAPACK writes to standard output what it does not like.
    answers = os.fdopen(os.dup(1), "w")
    os.dup2(os.open(os.devnull, os.O_WRONLY), 1)
    print("NumPy", np.__version__, file=answers, flush=True)
    values = {}
    for line in sys.stdin:
        name, call, expression, allowed, value = line.rstrip("\n").split(" ; ")
        if expression != "given":
            print(answer(call, expression, allowed, values), file=answers, flush=True)
        if value != "refused":
            values[name] = read(value)


if __name__ == "__main__":
    main()
