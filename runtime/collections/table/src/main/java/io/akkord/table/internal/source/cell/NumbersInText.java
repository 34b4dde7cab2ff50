package io.akkord.table.internal.source.cell;

/** Finds out whether a column of text would be sorted as nobody expects, because most of its values are numbers or dates. */
public final class NumbersInText {
    /** A year, or a code such as that of a postal area. */
    private static final int LEADING_DIGITS = 4;

    private long values;
    private long numbers;
    private String firstShape = "";
    private boolean haveOneShape = true;

    public void add(String value) {
        values++;
        if (!Cells.resemblesValue(value)) {
            haveOneShape = false;
            return;
        }
        numbers++;
        if (haveOneShape) {
            char[] shape = value.toCharArray();
            for (int i = 0; i < shape.length; i++) {
                shape[i] = Cells.isDigit(shape[i]) ? '0' : shape[i];
            }
            firstShape = firstShape.isEmpty() ? String.valueOf(shape) : firstShape;
            haveOneShape = firstShape.equals(String.valueOf(shape));
        }
    }

    public void addAll(NumbersInText other) {
        values += other.values;
        numbers += other.numbers;
        firstShape = firstShape.isEmpty() ? other.firstShape : firstShape;
        haveOneShape &= other.haveOneShape && (other.values == 0 || firstShape.equals(other.firstShape));
    }

    /** Codes of one length, such as 01234 or 2026-Q1, are sorted rightly as text. */
    public boolean misleads() {
        return numbers > 0
                && 2 * numbers >= values
                && !(haveOneShape && firstShape.matches("\\+?0+|0{" + LEADING_DIGITS + "}.*"));
    }
}
