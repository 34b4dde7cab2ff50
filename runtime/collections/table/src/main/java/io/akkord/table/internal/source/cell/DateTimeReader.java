package io.akkord.table.internal.source.cell;

import io.akkord.formats.time.TimeParser;
import io.akkord.table.internal.source.staging.ColumnBuffer;

/** Reads the cells of a column of dates or times in their usual forms. */
final class DateTimeReader implements CellReader {

    private final CellType.Kind kind;
    private final TimeParser parser;

    DateTimeReader(CellFormat format) {
        kind = format.type().kind();
        TimeParser.DateOrder order = switch (format.convention()) {
            case DAY_FIRST -> TimeParser.DateOrder.DAY_FIRST;
            case MONTH_FIRST -> TimeParser.DateOrder.MONTH_FIRST;
            default -> TimeParser.DateOrder.UNKNOWN;
        };
        parser = new TimeParser(TimeParser.Kind.valueOf(kind.name()), order, format.isGiven());
    }

    @Override
    public boolean read(byte[] text, int from, int to, ColumnBuffer out) {
        long micros = parser.micros(text, from, to);
        return micros != TimeParser.INVALID && add(kind, micros, out);
    }

    /** False if a date would lose its time. */
    static boolean add(CellType.Kind kind, long micros, ColumnBuffer out) {
        if (kind != CellType.Kind.DATE) {
            out.addLong(micros);
        } else if (micros % TimeParser.DAY == 0) {
            out.addInt((int) (micros / TimeParser.DAY));
        } else {
            return false;
        }
        return true;
    }
}
