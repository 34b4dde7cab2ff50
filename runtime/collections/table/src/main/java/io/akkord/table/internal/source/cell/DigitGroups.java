package io.akkord.table.internal.source.cell;

import java.util.regex.Pattern;

/**
 * Watches a column for values that only look like numbers with separators of thousands: IP addresses, and lists or codes
 * such as {@code 101,205,310}. Among real amounts, some begin with fewer than three digits or have a group such as 000.
 */
final class DigitGroups {
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern ADDRESS = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

    private boolean areAddresses = true;
    private boolean areTriples = true;
    private int fewestGroups = Integer.MAX_VALUE;
    private int mostGroups;
    private long values;

    void add(byte[] text, int from, int to) {
        values++;
        areAddresses =
                areAddresses && ADDRESS.matcher(Cells.text(text, from, to)).matches();
        areTriples = areTriples && isTriples(text, from, to);
        if (areTriples) {
            int groups = (to - from + 1) / 4;
            fewestGroups = Math.min(fewestGroups, groups);
            mostGroups = Math.max(mostGroups, groups);
        }
    }

    boolean areAddresses() {
        return areAddresses && values > 0;
    }

    boolean mayBeLists() {
        return areTriples && ((values >= 2 && mostGroups > 2) || (values >= 3 && fewestGroups < mostGroups));
    }

    private static boolean isTriples(byte[] text, int from, int to) {
        for (int i = from; i < to; i++) {
            int place = (i - from) % 4;
            if (Cells.isDigit(text[i]) == (place == 3) || (place == 0 && text[i] == '0')) {
                return false;
            }
        }
        return (to - from) % 4 == 3;
    }
}
