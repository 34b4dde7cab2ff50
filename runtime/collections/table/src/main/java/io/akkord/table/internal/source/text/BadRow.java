package io.akkord.table.internal.source.text;

import io.akkord.api.internal.UnicodeText;
import io.akkord.table.internal.source.cell.CellFormat;
import io.akkord.table.internal.source.cell.CellType;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.schema.TableException;

/** A row cannot be read. The reader of a piece of a file knows neither the file's name nor how many rows came before. */
public final class BadRow extends RuntimeException {
    /** Where DuckDB has the same cause, it has the same name. */
    public enum Kind {
        CAST,
        MISSING_COLUMNS,
        TOO_MANY_COLUMNS,
        UNQUOTED_VALUE,
        LINE_SIZE_OVER_MAXIMUM,
        INVALID_ENCODING,
        MALFORMED_JSON,
        /** Skipping the row is no remedy, for example because it is valid but has two meanings. */
        FATAL
    }

    private final Kind kind;
    private final long row;
    private final String column;
    private final String place;
    private final String problem;

    /** @param row from 1, where the reading began */
    public BadRow(Kind kind, long row, String problem) {
        this(kind, row, "", "", problem);
    }

    public BadRow(Kind kind, long row, String column, String problem) {
        this(kind, row, column, ", column " + ColumnNames.quoted(column), problem);
    }

    /** @param cell from 1, for a cell that belongs to no known column */
    public BadRow(Kind kind, long row, int cell, String problem) {
        this(kind, row, "", ", column " + cell, problem);
    }

    private BadRow(Kind kind, long row, String column, String place, String problem) {
        // A file may have millions of bad rows, and their stack traces are never shown.
        super(problem, null, false, false);
        this.kind = kind;
        this.row = row;
        this.column = column;
        this.place = place;
        this.problem = problem;
    }

    public static BadRow tooLong(long row, int maxBytes) {
        return new BadRow(
                Kind.LINE_SIZE_OVER_MAXIMUM,
                row,
                "it is longer than " + maxBytes + " bytes; if no quote is left open, raise max_line_size");
    }

    /** For a value that the reader of its column has refused. */
    public static BadRow ofValue(long row, String column, CellFormat format, String value, String advice) {
        Kind kind = format.type().kind() == CellType.Kind.TEXT ? Kind.INVALID_ENCODING : Kind.CAST;
        return new BadRow(
                format.needsConvention(value) ? Kind.FATAL : kind, row, column, format.refusal(column, value) + advice);
    }

    public boolean canBeSkipped() {
        return kind != Kind.FATAL;
    }

    /** @param reason why this row cannot be skipped */
    public BadRow fatal(String reason) {
        return new BadRow(Kind.FATAL, row, column, place, problem + "; " + reason);
    }

    public BadRow withProblem(String other) {
        return new BadRow(kind, row, column, place, other);
    }

    public TableException in(TextFile file, long rowsBefore) {
        return new TableException(file.place(rowsBefore + row) + place + ": " + problem
                + (canBeSkipped() ? "; ignore_errors = true skips bad rows" : ""));
    }

    Reject rejected(String text) {
        return new Reject(row, column, kind.name().replace('_', ' '), text, UnicodeText.escapeLoneSurrogates(problem));
    }
}
