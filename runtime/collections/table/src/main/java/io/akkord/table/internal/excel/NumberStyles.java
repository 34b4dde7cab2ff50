package io.akkord.table.internal.excel;

import com.fasterxml.jackson.core.io.NumberOutput;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;

/** Tells what the number in a cell means. Dates and times are stored as numbers of days, and only the cell's format marks them. */
final class NumberStyles {

    private static final long DAY_MILLIS = 86_400_000;
    private static final int DAYS_TO_YEAR_10000 = 2_958_466;
    private static final int DAYS_FROM_1900_TO_1904 = 1462;

    /** Excel counts a 29 February 1900, which did not exist. */
    private static final int FALSE_LEAP_DAY = 60;

    private static final LocalDate EPOCH = LocalDate.of(1899, 12, 30);
    private static final Pattern LITERALS =
            Pattern.compile("\"[^\"]*+\"|[\\\\_*].|\\[(?![hms]++])[^]\\[]*+]|general|standard|am/pm");

    private final List<Cell.Kind> styles = new ArrayList<>();
    private final boolean is1904;

    NumberStyles(boolean is1904) {
        this.is1904 = is1904;
    }

    void load(XmlPart xml) throws XMLStreamException {
        Map<String, Cell.Kind> custom = new HashMap<>();
        while (xml.next()) {
            if (xml.is("numFmt")) {
                custom.put(xml.attribute("numFmtId"), ofCode(xml.attribute("formatCode")));
            } else if (xml.is("cellXfs")) {
                while (xml.nextWithin("cellXfs")) {
                    if (xml.is("xf")) {
                        styles.add(custom.computeIfAbsent(xml.attribute("numFmtId"), NumberStyles::builtIn));
                    }
                }
            }
        }
    }

    /** The formats that ECMA-376 numbers, with those of East Asia and Thailand. */
    private static Cell.Kind builtIn(String id) {
        if (id.matches("1[4-7]|22|2[7-9]|3[0-6]|5[0-8]|7[1-47]|81")) {
            return id.matches("3[2-5]|5[56]") ? Cell.Kind.TIME : Cell.Kind.DATE;
        }
        if (id.matches("1[89]|2[01]|4[57]|7[568]|80")) {
            return Cell.Kind.TIME;
        }
        return id.matches("46|79") ? Cell.Kind.DURATION : Cell.Kind.NUMBER;
    }

    private static Cell.Kind ofCode(String code) {
        String fields = LITERALS.matcher(code.toLowerCase(Locale.ROOT))
                .replaceAll("")
                .split(";", 2)[0]
                .replaceAll("(s]?)[.,]0+", "$1")
                // A format may show a constant time, as in "dd/mm/yyyy 00:00" and "hh:00".
                .replaceAll("0*(:00)+", "");
        if (hasAny(fields, "0#?") || !hasAny(fields, "ymdhs")) {
            return Cell.Kind.NUMBER;
        }
        if (hasAny(fields, "[")) {
            return Cell.Kind.DURATION;
        }
        return hasAny(fields, "yd") || !hasAny(fields, "hs") ? Cell.Kind.DATE : Cell.Kind.TIME;
    }

    private static boolean hasAny(String text, String characters) {
        return characters.chars().anyMatch(character -> text.indexOf(character) >= 0);
    }

    Cell cell(int row, int column, String number, int style) {
        Cell.Kind kind = style >= 0 && style < styles.size() ? styles.get(style) : Cell.Kind.NUMBER;
        if (kind == Cell.Kind.NUMBER && isPlainWhole(number)) {
            return new Cell(row, column, Cell.Kind.WHOLE, number);
        }
        double value = Double.parseDouble(number);
        if (kind != Cell.Kind.NUMBER) {
            return time(row, column, kind, value);
        }
        return value == Math.rint(value) && Math.abs(value) < 0x1p53
                ? new Cell(row, column, Cell.Kind.WHOLE, Long.toString((long) value))
                : new Cell(row, column, Cell.Kind.NUMBER, shortest(value));
    }

    private static boolean isPlainWhole(String number) {
        int sign = number.startsWith("-") ? 1 : 0;
        for (int i = sign; i < number.length(); i++) {
            if (number.charAt(i) < '0' || number.charAt(i) > '9') {
                return false;
            }
        }
        return number.length() <= 18 || (number.length() <= 20 && new BigInteger(number).bitLength() < Long.SIZE);
    }

    /** Excel writes 0.1 as 0.10000000000000001. */
    private static String shortest(double value) {
        String text = NumberOutput.toString(value, true);
        return text.contains("E") && Math.abs(value) > 1e-9 && Math.abs(value) < 1e21
                ? new BigDecimal(text).stripTrailingZeros().toPlainString()
                : text;
    }

    /** A number of days holds milliseconds and not much more, so finer digits are noise. */
    private Cell time(int row, int column, Cell.Kind format, double days) {
        long millis = Math.round(days * DAY_MILLIS);
        long day = Math.floorDiv(millis, DAY_MILLIS) + (is1904 ? DAYS_FROM_1900_TO_1904 : 0);
        boolean isInRange = Math.abs(days) < DAYS_TO_YEAR_10000;
        if (isInRange
                && (format == Cell.Kind.DURATION
                        || (format == Cell.Kind.TIME
                                && (millis < 0 || (millis >= DAY_MILLIS && days <= FALSE_LEAP_DAY))))) {
            return new Cell(row, column, Cell.Kind.DURATION, (millis < 0 ? "-" : "") + clock(Math.abs(millis)));
        }
        if (isInRange && millis >= 0 && millis < DAY_MILLIS && (format == Cell.Kind.TIME || !is1904)) {
            return new Cell(row, column, Cell.Kind.TIME, clock(millis));
        }
        if (!isInRange || (!is1904 && day == FALSE_LEAP_DAY)) {
            return new Cell(row, column, Cell.Kind.ERROR, "invalid date " + shortest(days));
        }
        LocalDate date = EPOCH.plusDays(!is1904 && day > 0 && day < FALSE_LEAP_DAY ? day + 1 : day);
        long ofDay = Math.floorMod(millis, DAY_MILLIS);
        return ofDay == 0
                ? new Cell(row, column, Cell.Kind.DATE, date.toString())
                : new Cell(row, column, Cell.Kind.TIMESTAMP, date + " " + clock(ofDay));
    }

    private static String clock(long millis) {
        long hours = millis / 3_600_000;
        return (hours < 10 ? "0" : "")
                + hours
                + DateTimeFormatter.ISO_LOCAL_TIME
                        .format(LocalTime.ofNanoOfDay(millis % 3_600_000 * 1_000_000))
                        .substring(2);
    }
}
