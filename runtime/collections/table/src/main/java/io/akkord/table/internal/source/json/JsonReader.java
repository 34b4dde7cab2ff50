package io.akkord.table.internal.source.json;

import com.fasterxml.jackson.core.JsonParser;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import io.akkord.table.internal.source.staging.Encoding;
import io.akkord.table.internal.source.text.RowFormat;
import io.akkord.table.internal.source.text.RowOutput;
import io.akkord.table.internal.source.text.TextFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads JSON files. It travels in place of its format only if that alone does not describe them. */
public record JsonReader(JsonFormat format, JsonExtras extras) implements RowFormat {
    /** @param buffer none if the column is not looked at */
    private record Field(ValueReader reader, @Nullable ColumnBuffer buffer) {}

    @Override
    public List<Encoding> encodings() {
        return format.encodings();
    }

    @Override
    public boolean canCut(TextFile file) {
        return format.canCut(file);
    }

    @Override
    public long rowStart(TextFile file, long offset) throws IOException {
        return format.rowStart(file, offset);
    }

    @Override
    public Optional<RowFormat> ignoringUnknownColumns() {
        return format.allowsOtherFields()
                ? Optional.empty()
                : Optional.of(new JsonReader(format.withOtherFields(), extras));
    }

    @Override
    public long read(TextFile file, long from, long to, RowOutput out) throws IOException {
        JsonRows rows = new JsonRows(format.maxRowBytes(), extras, out);
        Map<String, Field> fields = fields(rows, out);
        boolean allowsOthers = format.allowsOtherFields();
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
                if (field == null && !allowsOthers) {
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
        List<Shape> shapes = format.columns();
        for (int i = 0; i < shapes.size(); i++) {
            Shape shape = shapes.get(i);
            ValueReader reader =
                    new ValueReader(shape, shape.name(), rows, out.column(i).isPresent());
            fields.put(
                    shape.name(),
                    new Field(
                            reader,
                            extras.skipsBadRows()
                                    ? out.checkedColumn(i)
                                    : out.column(i).orElse(null)));
        }
        return fields;
    }
}
