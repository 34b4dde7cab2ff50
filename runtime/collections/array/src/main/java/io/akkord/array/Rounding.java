package io.akkord.array;

/** Rounding to decimal places as NumPy does it: halves go to the even neighbour. */
final class Rounding {

    /** The greatest power of ten that is a long. */
    private static final int MOST_PLACES = 18;

    private Rounding() {}

    static Chunked round(Chunked x, int decimals) {
        if (x.dtype() == DType.COMPLEX) {
            return Create.complex(round(x.real(), decimals), round(x.imaginary(), decimals));
        }
        if (x.dtype().isWhole()) {
            return decimals >= 0 ? x : tens(x, -decimals);
        }
        if (decimals == 0) {
            return x.rint();
        }
        double factor = Math.pow(10, Math.abs((double) decimals));
        return decimals > 0
                ? x.times(factor).rint().dividedBy(factor)
                : x.dividedBy(factor).rint().times(factor);
    }

    /** Whole numbers to multiples of a power of ten, without a detour by doubles, which would lose digits. */
    private static Chunked tens(Chunked x, int places) {
        if (places > MOST_PLACES) {
            throw new IllegalArgumentException("integers can be rounded to -" + MOST_PLACES
                    + " decimals at most, not to -" + places + "; convert them to doubles first");
        }
        long unit = 1;
        for (int i = 0; i < places; i++) {
            unit *= 10;
        }
        Chunked wide = x.astype(DType.LONG);
        Chunked below = wide.floorDividedBy(unit);
        Chunked twice = wide.minus(below.times(unit)).times(2);
        Chunked tie = twice.equalTo(unit).and(below.mod(2).equalTo(1));
        return below.plus(twice.greater(unit).or(tie)).times(unit).astype(x.dtype());
    }
}
