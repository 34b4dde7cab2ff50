package io.akkord.table.internal.source.cell;

import io.akkord.table.internal.source.file.ColumnNames;

/** Decides what {@code 1.234} and {@code 01/02/2024} mean. */
public enum Convention {
    /** Reads only what means the same everywhere. */
    NEUTRAL("", ""),
    DECIMAL_POINT("a decimal point", "decimal_separator = '.'"),
    DECIMAL_COMMA("a decimal comma", "decimal_separator = ','"),
    DAY_FIRST("the day before the month", "date_order = 'dmy'"),
    MONTH_FIRST("the month before the day", "date_order = 'mdy'");

    final String meaning;
    final String option;

    Convention(String meaning, String option) {
        this.meaning = meaning;
        this.option = option;
    }

    /** Asks the user to choose between this and its opposite. */
    String question(String value) {
        return "%s is ambiguous; set %s for %s, or %s"
                .formatted(ColumnNames.quoted(value), option, meaning, opposite().option);
    }

    Convention opposite() {
        return switch (this) {
            case NEUTRAL -> NEUTRAL;
            case DECIMAL_POINT -> DECIMAL_COMMA;
            case DECIMAL_COMMA -> DECIMAL_POINT;
            case DAY_FIRST -> MONTH_FIRST;
            case MONTH_FIRST -> DAY_FIRST;
        };
    }
}
