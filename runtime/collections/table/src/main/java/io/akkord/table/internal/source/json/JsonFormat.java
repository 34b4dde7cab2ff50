package io.akkord.table.internal.source.json;

import io.akkord.table.internal.source.staging.Encoding;
import io.akkord.table.internal.source.text.ByteScan;
import io.akkord.table.internal.source.text.RowFormat;
import io.akkord.table.internal.source.text.RowOutput;
import io.akkord.table.internal.source.text.TextFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the files of a table. A field that the table lacks is an error, unless the last shape is {@link Shape#OTHER_FIELDS}. */
public record JsonFormat(List<Shape> shapes, int maxRowBytes) implements RowFormat {
    @Override
    public List<Encoding> encodings() {
        return columns().stream().map(Shape::encoding).toList();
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
        return new JsonReader(this, JsonExtras.NONE).read(file, from, to, out);
    }

    @Override
    public Optional<RowFormat> ignoringUnknownColumns() {
        return allowsOtherFields() ? Optional.empty() : Optional.of(withOtherFields());
    }

    JsonFormat withOtherFields() {
        return new JsonFormat(
                Stream.concat(columns().stream(), Stream.of(Shape.OTHER_FIELDS)).toList(), maxRowBytes);
    }

    boolean allowsOtherFields() {
        return shapes.contains(Shape.OTHER_FIELDS);
    }

    List<Shape> columns() {
        return allowsOtherFields() ? shapes.subList(0, shapes.size() - 1) : shapes;
    }
}
