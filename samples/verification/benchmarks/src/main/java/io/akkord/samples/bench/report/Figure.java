package io.akkord.samples.bench.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;

/** A measured number with its unit, which is shown with some significant digits. */
record Figure(double value, String unit, int digits) {

    /** A result and its target, which fill two cells of a row. */
    record Judged(Figure result, String target, boolean isMet) {}

    Figure(double value, String unit) {
        this(value, unit, 3);
    }

    Figure times(double factor) {
        return new Figure(value * factor, unit, digits);
    }

    Figure over(Figure other) {
        return new Figure(value / other.value, "×");
    }

    Figure withDigits(int count) {
        return new Figure(value, unit, count);
    }

    Judged atMost(double limit) {
        return new Judged(this, "at most " + new Figure(limit, unit), value <= limit);
    }

    Judged atLeast(double limit) {
        return new Judged(this, "at least " + new Figure(limit, unit), value >= limit);
    }

    @Override
    public String toString() {
        BigDecimal rounded =
                BigDecimal.valueOf(value).round(new MathContext(digits)).stripTrailingZeros();
        String number = String.format(Locale.ROOT, "%,." + Math.max(0, rounded.scale()) + "f", rounded);
        return unit.isEmpty() || unit.startsWith("%") || unit.equals("×") ? number + unit : number + " " + unit;
    }
}
