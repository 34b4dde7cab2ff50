package io.akkord.table.internal.source.json;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.source.cell.CellFormat;
import io.akkord.table.internal.source.staging.Encoding;
import java.util.List;

/**
 * What the values at one place of the rows are like.
 *
 * @param name of its field
 * @param format of a scalar
 * @param parts the fields of an object, or the one shape of the elements of an array
 */
public record Shape(String name, Kind kind, CellFormat format, List<Shape> parts) {

    public enum Kind {
        SCALAR,
        OBJECT,
        ARRAY,
        /** Kept as JSON. */
        ANY
    }

    String type() {
        return switch (kind) {
            case SCALAR -> format.type().name();
            case OBJECT -> "STRUCT(" + Sql.list(parts, part -> Sql.name(part.name) + " " + part.type()) + ")";
            case ARRAY -> parts.getFirst().type() + "[]";
            case ANY -> "JSON";
        };
    }

    Encoding encoding() {
        return parts.isEmpty() ? format.type().encoding() : Encoding.NESTED;
    }
}
