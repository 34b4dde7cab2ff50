package io.akkord.table.internal.source.cell;

import io.akkord.table.internal.source.staging.ColumnBuffer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Pattern;

/** What can be said of a cell without knowing its column. */
public final class Cells {
    private static final Set<String> NULL_WORDS = Set.of("NA", "N/A", "n/a", "#N/A", "NULL", "null", "\\N");
    private static final int LONGEST_NULL_WORD = 4;
    private static final Pattern VALUE = Pattern.compile("[-+.(\u2212\\p{Sc}]{0,2}\\d[-+.,:/')%\\d\\h\\p{Sc}TZeE]*+");
    private static final Pattern WITH_WORD = Pattern.compile("\\d\\P{L}*+\\p{L}*+\\P{L}*+");

    private static final Pattern TOTALS =
            Pattern.compile("(?i)((grand )?total[se]?|totaal|sum|summe|gesamt(summe)?):?");

    private Cells() {}

    /** Whether a row that begins with this cell seems to sum up the others. */
    public static boolean isLabelOfTotals(String cell) {
        return TOTALS.matcher(cell).matches();
    }

    public static String text(byte[] text, int from, int to) {
        return new String(text, from, to - from, StandardCharsets.UTF_8);
    }

    /** Whether it is what programs write for a missing number. */
    public static boolean isNullWord(byte[] text, int from, int to) {
        return to > from
                && to - from <= LONGEST_NULL_WORD
                && !isDigit(text[to - 1])
                && isNullWord(text(text, from, to));
    }

    public static boolean isNullWord(String cell) {
        return NULL_WORDS.contains(cell);
    }

    /** Whether people would take it for a number or a date rather than a word. */
    public static boolean looksLikeValue(String cell) {
        return VALUE.matcher(cell).matches();
    }

    /** Whether it is a value, or one with a word in it such as {@code 12 kg} or {@code 3 Okt 2024}. */
    static boolean resemblesValue(String cell) {
        return looksLikeValue(cell) || WITH_WORD.matcher(cell).matches();
    }

    /** @param word of ASCII, in lower case; the cell may be in any */
    static boolean isWord(byte[] text, int from, int to, String word) {
        boolean isSame = to - from == word.length();
        for (int i = from; isSame && i < to; i++) {
            isSame = Character.toLowerCase(text[i] & 0xff) == word.charAt(i - from);
        }
        return isSame;
    }

    static boolean isDigit(int character) {
        return character >= '0' && character <= '9';
    }

    static boolean readText(byte[] text, int from, int to, ColumnBuffer out) {
        int bits = 0;
        for (int i = from; i < to; i++) {
            bits |= text[i];
        }
        if (bits < 0 && !isUtf8(text, from, to)) {
            return false;
        }
        out.addBytes(text, from, to);
        return true;
    }

    private static boolean isUtf8(byte[] text, int from, int to) {
        String decoded = text(text, from, to);
        return decoded.indexOf('\ufffd') < 0
                || StandardCharsets.UTF_8.encode(decoded).equals(ByteBuffer.wrap(text, from, to - from));
    }
}
