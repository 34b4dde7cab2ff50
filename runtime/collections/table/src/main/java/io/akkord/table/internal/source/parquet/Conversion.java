package io.akkord.table.internal.source.parquet;

import io.akkord.storage.StoredFile;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.TableException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Writes the SQL that makes a table's fields of the columns {@code f0}, {@code f1} and so on of one file, and notes which leaves it reads. */
final class Conversion {
    /** What the SQL calls the position of a row in the file. */
    static final String POSITION = "row_position";

    /** An error with these words names its file already. */
    static final String ADVICE = "choose a type";

    private final String file;
    private final boolean isOfLakeTable;
    private final List<StoredField> stored;
    private final Map<TableField, String> constants;
    private final BitSet leaves = new BitSet();
    private final BitSet asBytes = new BitSet();
    private int variables;

    /**
     * @param file as its {@link MappedParquet.Part} has it
     * @param constants SQL for fields that the file may lack, in place of their fallback
     */
    Conversion(StoredFile file, List<StoredField> stored, Map<TableField, String> constants) {
        this.file = FileSet.shown(file);
        this.isOfLakeTable = file.version().isEmpty();
        this.stored = stored;
        this.constants = constants;
    }

    BitSet leaves() {
        return leaves;
    }

    BitSet asBytes() {
        return asBytes;
    }

    /** Without ids or a mapping of names, every field would silently be null. */
    void requireIdentifiable(List<StoredField> candidates, List<TableField> fields) {
        if (!StoredField.haveIds(candidates)
                && fields.stream()
                        .allMatch(field -> field.id() != TableField.NO_ID
                                && field.storedNames().isEmpty())) {
            throw new TableException(file + " has no field ids, and its table does not map names to them;"
                    + " set the table property schema.name-mapping.default");
        }
    }

    String of(TableField field) {
        int position = StoredField.find(stored, field);
        if (position >= 0) {
            leaves.set(
                    stored.get(position).node().leaf(),
                    stored.get(position).node().endLeaf());
        }
        return field.reading() == TableField.Reading.ROW_NUMBER ? POSITION : member(stored, i -> "f" + i, field);
    }

    private String member(List<StoredField> candidates, IntFunction<String> access, TableField field) {
        int position = StoredField.find(candidates, field);
        requireSupported(field);
        return position < 0
                ? Sql.cast(fallback(field), field.type())
                : convert(access.apply(position), candidates.get(position), field);
    }

    /** A delete file may know a field under a later name or type. */
    private String fallback(TableField field) {
        return constants.entrySet().stream()
                .filter(constant -> field.id() == TableField.NO_ID
                        ? constant.getKey().equals(field)
                        : constant.getKey().id() == field.id())
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(field.fallback());
    }

    private void requireSupported(TableField field) {
        if (field.reading() == TableField.Reading.REFUSED) {
            throw new TableException("The column %s has %s, which is not supported; select the other columns"
                    .formatted(ColumnNames.quoted(field.name()), field.fallback()));
        }
    }

    private String convert(String value, StoredField from, TableField to) {
        requireSupported(to);
        if (isUnchanged(from, to)) {
            return value;
        }
        SqlType.Kind kind = from.type().kind();
        if (from.children().isEmpty() || kind != SqlType.parse(to.type()).kind()) {
            return scalar(value, from, to);
        }
        String element = "e" + variables++;
        return Sql.cast(
                switch (kind) {
                    case LIST ->
                        "list_transform(%s, lambda %s: %s)".formatted(value, element, child(element, from, to, 0));
                    case MAP ->
                        "map_from_entries(list_transform(map_entries(%s), lambda %s: {'key': %s, 'value': %s}))"
                                .formatted(
                                        value,
                                        element,
                                        child(element + ".key", from, to, 0),
                                        child(element + ".value", from, to, 1));
                    case STRUCT -> struct(value, from, to);
                    default -> value;
                },
                to.type());
    }

    private static boolean isUnchanged(StoredField from, TableField to) {
        return to.reading() != TableField.Reading.REFUSED
                && from.type().toString().equals(to.type())
                && !from.node().isWideDecimal()
                && IntStream.range(0, from.children().size())
                        .allMatch(i -> isUnchanged(
                                        from.children().get(i), to.children().get(i))
                                && (from.type().kind() != SqlType.Kind.STRUCT
                                        || StoredField.find(
                                                        from.children(),
                                                        to.children().get(i))
                                                == i));
    }

    private String child(String value, StoredField from, TableField to, int position) {
        return convert(value, from.children().get(position), to.children().get(position));
    }

    private String struct(String value, StoredField from, TableField to) {
        requireIdentifiable(from.children(), to.children());
        return "CASE WHEN " + value + " IS NOT NULL THEN struct_pack("
                + Sql.list(
                        to.children(),
                        field -> Sql.name(field.name()) + " := "
                                + member(
                                        from.children(),
                                        i -> "struct_extract_at(" + value + ", " + (i + 1) + ")",
                                        field))
                + ") END";
    }

    private String scalar(String value, StoredField from, TableField to) {
        boolean isExact = to.reading() == TableField.Reading.EXACT;
        String type = from.meantType().toString();
        String meant = value;
        if (from.durationScale().isPresent() && (isExact || to.type().equals("INTERVAL"))) {
            int scale = from.durationScale().get();
            meant = "to_microseconds(" + value + (scale > 6 ? " // 1000" : " * 1" + "0".repeat(6 - scale)) + ")";
            meant = scale > 6 && isExact
                    ? unless(
                            value + " % 1000 <> 0",
                            meant,
                            to,
                            "has nanoseconds, which an INTERVAL rounds to microseconds",
                            "INTERVAL")
                    : meant;
        } else if (from.node().isWideDecimal()) {
            asBytes.set(from.node().leaf());
            String digits = WideDecimals.text(value, from.node().scale());
            if (!isExact) {
                return Sql.cast(digits, to.type());
            }
            String isLost =
                    "%1$s IS NOT NULL AND (TRY_CAST(%2$s AS %3$s) IS NULL OR length(split_part(%2$s, '.', 2)) > %4$s)"
                            .formatted(value, digits, type, Value.scale(type).orElse(0));
            meant = unless(isLost, Sql.cast(digits, type), to, "has more digits than " + type + " holds", "DOUBLE");
        } else if (type.equals("BLOB") && to.type().equals("VARCHAR")) {
            // A cast would escape the bytes beyond ASCII.
            return "decode(" + value + ")";
        }
        String cast = Sql.cast(meant, to.type());
        boolean mayRound = (from.meantType().isNumber() || Value.isTime(type))
                && !to.type().equals("VARCHAR")
                && !Value.survivesCast(type, to.type());
        return isExact && mayRound
                ? unless(
                        "TRY_CAST(%s AS %s) IS DISTINCT FROM %s".formatted(cast, type, meant),
                        cast,
                        to,
                        "of the type " + type + " would be rounded in the table's type " + to.type(),
                        to.type())
                : cast;
    }

    private String unless(String isLost, String value, TableField field, String cause, String otherType) {
        return "CASE WHEN %s THEN error(%s) ELSE %s END"
                .formatted(isLost, Sql.text(problem(field, cause, otherType)), value);
    }

    private String problem(TableField field, String cause, String otherType) {
        String advice = isOfLakeTable
                ? "the table's writer must " + ADVICE + " that holds it, or rewrite the file"
                : "%s, as in types = {%s: '%s'}".formatted(ADVICE, Sql.text(field.name()), otherType);
        return "%s, column %s: a value %s; %s".formatted(file, ColumnNames.quoted(field.name()), cause, advice);
    }
}
