package io.akkord.table.internal.source.json;

import com.fasterxml.jackson.core.JsonParser;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import io.akkord.table.internal.source.staging.Encoding;
import io.akkord.table.internal.source.text.ByteScan;
import io.akkord.table.internal.source.text.RowFormat;
import io.akkord.table.internal.source.text.RowOutput;
import io.akkord.table.internal.source.text.TextFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Describes the files of a table, and reads them.
 *
 * @param allowsOtherFields whether a field that the table lacks is passed over instead of being an error
 */
public record JsonFormat(JsonSettings settings, List<Shape> shapes, boolean allowsOtherFields) implements RowFormat {

    /** @param buffer none if the column is not looked at */
    private record Field(ValueReader reader, @Nullable ColumnBuffer buffer) {}

    @Override
    public List<Encoding> encodings() {
        return shapes.stream().map(Shape::encoding).toList();
    }

    @Override
    public boolean canCut(TextFile file) {
        return file.head().stripLeading().startsWith("{");
    }

    /** No string has a line end in it, and inside a value a comma stands between two objects. */
    @Override
    public long rowStart(TextFile file, long offset) throws IOException {
        ByteScan scan = file.scan(offset);
        int last = scan.passLine();
        while (scan.peek() >= 0 && (last != '}' || scan.peek() != '{')) {
            last = scan.passLine();
        }
        return scan.position();
    }

    @Override
    public long read(TextFile file, long from, long to, RowOutput out) throws IOException {
        JsonRows rows = new JsonRows(settings, out);
        Map<String, Field> fields = fields(rows, out);

        rows.read(file, from, to, new JsonRows.Visitor() {
            @Override
            public void field(String name, JsonParser value) throws IOException {
                Field field = fields.get(name);
                if (field != null && field.buffer != null) {
                    field.reader.read(value, field.buffer);
                    return;
                }
                if (field == null && name.equals(JsonRows.VALUE) && !name.equals(value.currentName())) {
                    throw rows.noObject();
                }
                if (field == null && !allowsOtherFields) {
                    rows.skipUnknown(name, name, "no sampled row has this field");
                }
                value.skipChildren();
            }

            @Override
            public boolean endRow() throws IOException {
                out.endRow();
                return true;
            }

            @Override
            public boolean canUndo() {
                return true;
            }
        });
        return rows.count();
    }

    private Map<String, Field> fields(JsonRows rows, RowOutput out) {
        Map<String, Field> fields = new HashMap<>();

        for (int i = 0; i < shapes.size(); i++) {
            Shape shape = shapes.get(i);
            ValueReader reader =
                    new ValueReader(shape, shape.name(), rows, out.column(i).isPresent());
            fields.put(
                    shape.name(),
                    new Field(
                            reader,
                            settings.skipsBadRows()
                                    ? out.checkedColumn(i)
                                    : out.column(i).orElse(null)));
        }
        return fields;
    }

    @Override
    public Optional<RowFormat> ignoringUnknownColumns() {
        return allowsOtherFields ? Optional.empty() : Optional.of(new JsonFormat(settings, shapes, true));
    }
}
