package io.akkord.formats.time;

import java.time.LocalDate;
import java.time.Month;
import java.time.Year;

/** Reads {@code 2024-01-15} and {@code 2024-01-15 10:30:00}, as programs write them, by the fixed places of their digits. */
final class IsoTimes {
    /** What is written otherwise, or is no date. */
    static final long OTHER = Long.MIN_VALUE;

    static final int DATE_BYTES = 10;
    private static final int TIMESTAMP_BYTES = 19;

    private IsoTimes() {}

    /** Since 1970. */
    static long micros(byte[] text, int from, int to) {
        boolean hasTime = to - from == TIMESTAMP_BYTES;
        if ((!hasTime && to - from != DATE_BYTES) || text[from + 4] != '-' || text[from + 7] != '-') {
            return OTHER;
        }
        int century = pair(text, from);
        int year = pair(text, from + 2);
        long day = (century | year) < 0
                ? OTHER
                : epochDay(100 * century + year, pair(text, from + 5), pair(text, from + 8));
        int second = hasTime ? secondOfDay(text, from + DATE_BYTES) : 0;
        return day == OTHER || second < 0 ? OTHER : day * TimeParser.DAY + second * TimeParser.SECOND;
    }

    static long epochDay(int year, int month, int day) {
        return year >= 1
                        && month >= 1
                        && month <= 12
                        && day >= 1
                        && day <= Month.of(month).length(Year.isLeap(year))
                ? LocalDate.of(year, month, day).toEpochDay()
                : OTHER;
    }

    private static int secondOfDay(byte[] text, int at) {
        int hour = pair(text, at + 1);
        int minute = pair(text, at + 4);
        int second = pair(text, at + 7);
        boolean hasMarks = (text[at] == ' ' || text[at] == 'T') && text[at + 3] == ':' && text[at + 6] == ':';
        return hasMarks && (hour | minute | second) >= 0 && hour < 24 && minute < 60 && second < 60
                ? (hour * 60 + minute) * 60 + second
                : -1;
    }

    private static int pair(byte[] text, int at) {
        return Cursor.isDigit(text[at]) && Cursor.isDigit(text[at + 1])
                ? 10 * (text[at] - '0') + text[at + 1] - '0'
                : -1;
    }
}
