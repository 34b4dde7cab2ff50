package io.akkord.table.internal.avro;

import io.akkord.storage.StoredFile;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.staging.Encoding;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.avro.Schema;

/** The columns of a file: the fields of its records, or one column {@code value} if its values are not records. */
final class AvroColumns {

    /** A named type may be used many times, so a short schema can stand for a huge one. */
    private static final int MAX_TYPES = 10 * ColumnNames.LIMIT;

    private final String file;
    private final Deque<Schema> enclosing = new ArrayDeque<>();
    private final List<String> names;
    private final List<AvroType> types;
    private int count;
    private boolean hasWideDecimal;

    AvroColumns(StoredFile file, Schema schema) {
        this.file = FileSet.shown(file);
        boolean hasFields =
                schema.getType() == Schema.Type.RECORD && !schema.getFields().isEmpty();
        this.names = hasFields ? fieldNames(schema) : List.of("value");
        this.types = hasFields ? fieldTypes(schema) : List.of(typeOf(schema));
    }

    List<Column> columns() {
        return IntStream.range(0, names.size())
                .mapToObj(i -> new Column(names.get(i), types.get(i).sql()))
                .toList();
    }

    /** Inside nested values, scalars are staged as text. A cast of text fails where the engine's reading of JSON would give null. */
    List<Column> stagedColumns() {
        return IntStream.range(0, names.size())
                .mapToObj(i -> new Column(
                        names.get(i),
                        types.get(i).encoding() == Encoding.NESTED
                                ? SqlType.parse(types.get(i).sql())
                                        .withScalars(scalar -> SqlType.VARCHAR)
                                        .toString()
                                : types.get(i).sql()))
                .toList();
    }

    List<AvroType> types() {
        return types;
    }

    boolean hasWideDecimal() {
        return hasWideDecimal;
    }

    private static List<String> fieldNames(Schema record) {
        return ColumnNames.unique(
                record.getFields().stream().map(Schema.Field::name).toList());
    }

    private List<AvroType> fieldTypes(Schema record) {
        return record.getFields().stream().map(field -> typeOf(field.schema())).toList();
    }

    private AvroType typeOf(Schema schema) {
        if (schema.getType() == Schema.Type.RECORD
                && enclosing.stream().map(Schema::getFullName).anyMatch(schema.getFullName()::equals)) {
            throw new TableException(file + " has the recursive type " + ColumnNames.quoted(schema.getName())
                    + ", which no column can hold; read it with Bags.avro");
        }
        if (enclosing.size() > ColumnNames.MAX_DEPTH || ++count > MAX_TYPES) {
            throw new TableException(
                    "%s has a schema beyond the limits of %s levels and %s types; read it with Bags.avro"
                            .formatted(file, ColumnNames.MAX_DEPTH, MAX_TYPES));
        }
        hasWideDecimal |= ScalarTypes.isTooWide(schema);
        enclosing.push(schema);
        AvroType type = switch (schema.getType()) {
            case RECORD ->
                schema.getFields().isEmpty()
                        ? AvroType.text("VARCHAR", in -> "{}")
                        : struct(fieldNames(schema), fieldTypes(schema));
            case ARRAY -> list(typeOf(schema.getElementType()));
            case MAP -> map(typeOf(schema.getValueType()));
            case UNION -> union(schema.getTypes());
            default -> ScalarTypes.of(schema);
        };
        enclosing.pop();
        return type;
    }

    private static AvroType struct(List<String> fields, List<AvroType> members) {
        return AvroType.nested(
                "STRUCT("
                        + Sql.list(
                                fields.size(),
                                i -> Sql.name(fields.get(i)) + " "
                                        + members.get(i).sql()) + ")",
                (in, out) -> {
                    out.writeStartObject();
                    for (int i = 0; i < fields.size(); i++) {
                        in.countValue();
                        out.writeFieldName(fields.get(i));
                        members.get(i).toJson().copy(in, out);
                    }
                    out.writeEndObject();
                });
    }

    private static AvroType list(AvroType element) {
        return AvroType.nested(element.sql() + "[]", (in, out) -> {
            out.writeStartArray();
            for (long left = in.decoder().readArrayStart();
                    left > 0;
                    left = left > 1 ? left - 1 : in.decoder().arrayNext()) {
                in.countValue();
                element.toJson().copy(in, out);
            }
            out.writeEndArray();
        });
    }

    private static AvroType map(AvroType value) {
        return AvroType.nested("MAP(VARCHAR, " + value.sql() + ")", (in, out) -> {
            out.writeStartObject();
            for (long left = in.decoder().readMapStart();
                    left > 0;
                    left = left > 1 ? left - 1 : in.decoder().mapNext()) {
                out.writeFieldName(in.text());
                value.toJson().copy(in, out);
            }
            out.writeEndObject();
        });
    }

    /** A union with null is its other type. One of several types is a struct with a field for each, of which one has the value. */
    private AvroType union(List<Schema> schemas) {
        List<Schema> others = schemas.stream()
                .filter(branch -> branch.getType() != Schema.Type.NULL)
                .toList();
        if (others.isEmpty()) {
            return choice(ScalarTypes.NULL, List.of(ScalarTypes.NULL));
        }
        List<String> fields =
                ColumnNames.unique(others.stream().map(Schema::getName).toList());
        List<AvroType> members = others.stream().map(this::typeOf).toList();
        List<AvroType> branches = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            branches.add(
                    members.size() == 1 ? members.get(i) : struct(List.of(fields.get(i)), List.of(members.get(i))));
        }
        int nullBranch = schemas.stream().map(Schema::getType).toList().indexOf(Schema.Type.NULL);
        if (nullBranch >= 0) {
            branches.add(nullBranch, ScalarTypes.NULL);
        }
        return choice(members.size() == 1 ? members.getFirst() : struct(fields, members), branches);
    }

    private static AvroType choice(AvroType whole, List<AvroType> branches) {
        return new AvroType(
                whole.sql(),
                whole.encoding(),
                (in, out) -> in.oneOf(branches).toColumn().copy(in, out),
                (in, out) -> in.oneOf(branches).toJson().copy(in, out));
    }
}
