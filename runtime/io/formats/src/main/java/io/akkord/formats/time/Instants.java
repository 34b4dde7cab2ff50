package io.akkord.formats.time;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/** {@link Instant#parse} takes longer than all the rest of a small record; its usual form is read here without. */
final class Instants {

    private static final String FORM = "0000-00-00T00:00:00.000000000";
    private static final int SECONDS_END = FORM.indexOf('.');

    private Instants() {}

    /** Gives and throws what {@link Instant#parse} does. */
    static Instant parse(String text) {
        if (!isUsual(text)) {
            return Instant.parse(text);
        }
        try {
            return LocalDateTime.of(
                            number(text, 0, 4),
                            number(text, 5, 7),
                            number(text, 8, 10),
                            number(text, 11, 13),
                            number(text, 14, 16),
                            number(text, 17, SECONDS_END),
                            number(text, SECONDS_END + 1, FORM.length()))
                    .toInstant(ZoneOffset.UTC);
        } catch (DateTimeException perhapsALeapSecond) {
            return Instant.parse(text);
        }
    }

    private static boolean isUsual(String text) {
        int end = text.length() - 1;
        if (end < SECONDS_END || end > FORM.length() || text.charAt(end) != 'Z') {
            return false;
        }
        for (int at = 0; at < end; at++) {
            char found = text.charAt(at);
            if (FORM.charAt(at) == '0' ? found < '0' || found > '9' : found != FORM.charAt(at)) {
                return false;
            }
        }
        return true;
    }

    /** Digits behind the end of the text are zeros. */
    private static int number(String text, int from, int to) {
        int number = 0;
        for (int at = from; at < to; at++) {
            number = 10 * number + (at < text.length() - 1 ? text.charAt(at) - '0' : 0);
        }
        return number;
    }
}
