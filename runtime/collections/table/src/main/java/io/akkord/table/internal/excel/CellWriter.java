package io.akkord.table.internal.excel;

import io.akkord.api.internal.UnicodeText;
import io.akkord.table.internal.source.cell.CellFormat;
import io.akkord.table.internal.source.cell.CellReader;
import io.akkord.table.internal.source.cell.CellType;
import io.akkord.table.internal.source.cell.Convention;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import io.akkord.table.schema.TableException;

/** Stages the cells of one column in its type, with the readers that CSV uses. */
final class CellWriter {

    private final String name;
    private final CellType type;
    private final ColumnBuffer buffer;
    private final CellReader values;
    private final CellFormat formatOfTexts;
    private final CellReader texts;
    private final boolean isText;
    private final boolean ignoresErrors;
    private final boolean showsErrors;

    CellWriter(String name, CellType type, ColumnBuffer buffer, ExcelSettings settings) {
        this.name = name;
        this.type = type;
        this.buffer = buffer;
        this.values = new CellFormat(type, Convention.DECIMAL_POINT, "", true).reader();
        this.formatOfTexts = settings.formatOfTexts(type);
        this.texts = formatOfTexts.reader();
        this.isText = type.equals(CellType.VARCHAR);
        this.ignoresErrors = settings.ignoresErrors();
        this.showsErrors = isText && !ignoresErrors && settings.givenType(name).isPresent();
    }

    void write(Cell cell, String place) {
        if (accepts(cell)) {
            return;
        }
        String text = cell.text().strip();
        if (cell.isText() && formatOfTexts.needsConvention(text)) {
            throw new TableException(
                    "%s, column %s: %s is stored as text in a notation that differs between countries; set %s"
                            .formatted(
                                    place,
                                    ColumnNames.quoted(name),
                                    cell,
                                    type.isNumber() ? "decimal_separator" : "date_order"));
        }
        if (ignoresErrors) {
            return;
        }
        String problem = switch (cell.kind()) {
            case UNCALCULATED ->
                "is a formula that was saved without its result; open and save the workbook in a spreadsheet program";
            case ERROR -> "is an error in the workbook; correct it, set all_varchar = true to see it as text";
            default ->
                "is not a valid " + type.name()
                        + ", or its notation is unknown; set another type, or set decimal_separator,"
                        + " date_order or date_format";
        };
        throw new TableException("%s, column %s: %s %s, or set ignore_errors = true to read such cells as null"
                .formatted(place, ColumnNames.quoted(name), cell, problem));
    }

    /** Stages the cell, unless it does not fit the type. */
    boolean accepts(Cell cell) {
        return (cell.isMissing() && !isText) || add(cell);
    }

    private boolean add(Cell cell) {
        if (cell.isFaulty() && !(showsErrors && cell.kind() == Cell.Kind.ERROR)) {
            // #N/A is the null of spreadsheets, also among texts.
            return cell.isMissing();
        }
        byte[] text =
                UnicodeText.toUtf8("a cell", isText ? cell.text() : cell.text().strip());
        return (cell.isText() ? texts : values).read(text, 0, text.length, buffer);
    }
}
