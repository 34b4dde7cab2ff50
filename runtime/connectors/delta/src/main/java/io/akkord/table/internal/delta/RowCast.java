package io.akkord.table.internal.delta;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import io.delta.kernel.types.ArrayType;
import io.delta.kernel.types.DataType;
import io.delta.kernel.types.MapType;
import io.delta.kernel.types.StructField;
import io.delta.kernel.types.StructType;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes the SQL that gives rows the columns of a table. Each value decides for itself: it is converted if that loses nothing, and
 * is an error otherwise. A column that has only NULLs therefore fits every type.
 */
final class RowCast {
    private static final Pattern LENGTH = Pattern.compile("(var)?char\\((\\d+)\\)");
    private static final String DATE = "\\d{4}-\\d\\d-\\d\\d";
    private static final String TIME = "[ T]\\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,6}0*)?)?";

    /** Leading zeros would be lost, and they are what distinguishes a postal code from a number. */
    private static final String WHOLE = "[-+]?(0|[1-9]\\d*)";

    private final String location;
    private final DeltaSchema schema;
    private final Function<StructField, String> naming;
    private int variables;

    /** @param naming gives the fields of structs their names in the result */
    RowCast(String location, DeltaSchema schema, Function<StructField, String> naming) {
        this.location = location;
        this.schema = schema;
        this.naming = naming;
    }

    static boolean isText(String type) {
        return type.matches("(?s)VARCHAR.*|ENUM\\(.*|UUID|JSON");
    }

    static boolean isInteger(String type) {
        return type.matches("U?(TINY|SMALL|BIG|HUGE)INT|U?INTEGER|BIGNUM");
    }

    /** Returns the value of a field, of rows whose columns are addressed by their positions. */
    String column(StructField field, List<Column> columns) {
        return member(field, structOf(columns), i -> "#" + (i + 1), "");
    }

    static SqlType structOf(List<Column> columns) {
        return SqlType.nested(
                SqlType.Kind.STRUCT,
                Names.of(columns),
                columns.stream().map(column -> SqlType.parse(column.type())).toList());
    }

    private String member(StructField field, SqlType values, IntFunction<String> access, String prefix) {
        String path = prefix + field.getName();
        int position = Names.indexOf(field.getName(), values.names());
        if (position < 0 && (!field.isNullable() || field.getMetadata().contains("CURRENT_DEFAULT"))) {
            throw new TableException("The rows lack the column " + path + " of the Delta table " + location + ", which "
                    + (field.isNullable()
                            ? "has a default value that Akkord does not fill in (allowColumnDefaults)"
                            : "is NOT NULL")
                    + "; add the column");
        }
        return position < 0
                ? nullOf(field.getDataType())
                : withinLength(
                        field,
                        path,
                        convert(
                                access.apply(position),
                                values.child(position),
                                field.getDataType(),
                                field.isNullable(),
                                path));
    }

    /** Spark stores {@code CHAR} and {@code VARCHAR} as strings, and leaves their lengths to the writers. */
    private String withinLength(StructField field, String path, String value) {
        Object declared = field.getMetadata().get("__CHAR_VARCHAR_TYPE_STRING");
        if (declared == null) {
            return value;
        }
        Matcher length = LENGTH.matcher(declared.toString());
        if (!length.matches()) {
            throw new TableException("The column " + path + " of the Delta table " + location + " has the type "
                    + declared + ", which Akkord cannot write");
        }
        String padded = length.group(1) == null ? "rpad(" + value + ", " + length.group(2) + ", ' ')" : value;
        return unless(
                "length(" + value + ") > " + length.group(2), problem(path, declared, value, "shorten it"), padded);
    }

    private String convert(String value, SqlType from, DataType to, boolean mayBeNull, String path) {
        String converted = convert(value, from, to, path);
        return mayBeNull
                ? converted
                : unless(
                        value + " IS NULL",
                        Sql.text("The column " + path + " of the Delta table " + location
                                + " is NOT NULL, but a row has no value"),
                        converted);
    }

    private String convert(String value, SqlType from, DataType to, String path) {
        String element = "e" + variables++;
        if (to instanceof StructType struct && from.kind() == SqlType.Kind.STRUCT) {
            return "CASE WHEN " + value + " IS NOT NULL THEN struct_pack("
                    + Sql.list(
                            struct.fields(),
                            field -> Sql.name(naming.apply(field)) + " := "
                                    + member(
                                            field,
                                            from,
                                            i -> "struct_extract_at(" + value + ", " + (i + 1) + ")",
                                            path + "."))
                    + ") END";
        } else if (to instanceof ArrayType list && from.kind() == SqlType.Kind.LIST) {
            return "list_transform(%s, lambda %s: %s)"
                    .formatted(
                            value,
                            element,
                            convert(element, from.child(0), list.getElementType(), list.containsNull(), path));
        } else if (to instanceof MapType map && from.kind() == SqlType.Kind.MAP) {
            return "map_from_entries(list_transform(map_entries(%s), lambda %s: {'key': %s, 'value': %s}))"
                    .formatted(
                            value,
                            element,
                            convert(element + ".key", from.child(0), map.getKeyType(), path),
                            convert(
                                    element + ".value",
                                    from.child(1),
                                    map.getValueType(),
                                    map.isValueContainsNull(),
                                    path));
        }
        String type = schema.sqlType(to);
        String fits = to.isNested() || from.kind() != SqlType.Kind.SCALAR ? "false" : fits(value, from.text(), type);
        String cast = fits.equals("false")
                ? nullOf(to)
                : type.equals("BLOB") && isText(from.text()) ? "encode(" + value + "::VARCHAR)" : Sql.cast(value, type);
        return fits.equals("true")
                ? cast
                : unless(
                        value + " IS NOT NULL AND (" + fits + ") IS NOT TRUE",
                        problem(
                                path,
                                type,
                                value,
                                from.text().equals(type)
                                        ? "replace it, for example with NULL"
                                        : "it has the type " + from
                                                + ", so cast or round it in the query, or change the type of the column with overwriteSchema()"),
                        cast);
    }

    /** Returns the condition under which the cast of a value keeps its meaning. */
    private static String fits(String value, String from, String to) {
        String cast = "TRY_CAST(" + value + " AS " + to + ")";
        String returns = "TRY_CAST(" + cast + " AS " + from + ") = " + value;
        if (Value.isTime(from) && Value.isTime(to)) {
            return "isfinite(" + cast + ")" + (from.equals(to) ? "" : " AND " + returns);
        } else if (from.equals(to) || (isText(from) && (to.equals("VARCHAR") || to.equals("BLOB")))) {
            return "true";
        } else if (to.equals("VARCHAR")) {
            // Other values have several spellings, and that of their file is no longer known.
            return String.valueOf(isInteger(from));
        } else if (isText(from)) {
            return cast + " IS NOT NULL AND regexp_full_match(trim(" + value + "::VARCHAR), " + Sql.text(spelling(to))
                    + ")" + keepsDigits(value, to);
        } else if (SqlType.scalar(from).isNumber() && SqlType.scalar(to).isNumber()) {
            // The double 0.1 is not exactly a float, but it is what the nearest float prints.
            return returns
                    + (to.equals("FLOAT") ? " OR TRY_CAST(" + cast + "::VARCHAR AS " + from + ") = " + value : "");
        }
        return "false";
    }

    /** A text with a fraction stands for the nearest double, but a whole number must stay exact. */
    private static String keepsDigits(String text, String to) {
        if (!to.equals("FLOAT") && !to.equals("DOUBLE")) {
            return "";
        }
        String whole = "TRY_CAST(" + text + " AS HUGEINT)";
        return " AND CASE WHEN regexp_full_match(trim(" + text + "::VARCHAR), " + Sql.text(WHOLE) + ") THEN "
                + fits(whole, "HUGEINT", to) + " ELSE " + fits("TRY_CAST(" + text + " AS DOUBLE)", "DOUBLE", to)
                + " END";
    }

    /** The texts that the engine converts to a type without rounding them. */
    private static String spelling(String type) {
        return switch (type) {
            case "FLOAT", "DOUBLE" -> "(?i)(" + WHOLE + "|[-+]?)(\\.\\d*)?(e[-+]?\\d+)?|[-+]?(nan|inf|infinity)";
            case "DATE" -> DATE;
            case "TIMESTAMP" -> DATE + "(" + TIME + ")?";
            case "TIMESTAMP WITH TIME ZONE" -> DATE + "(" + TIME + "(Z|[-+]\\d\\d(:?\\d\\d)?)?)?";
            default ->
                Value.scale(type)
                        .map(scale -> "(" + WHOLE + "|[-+]?)(\\.\\d{0," + scale + "}0*)?")
                        .orElse(".*");
        };
    }

    private String nullOf(DataType type) {
        return Sql.cast("NULL", typeOf(type));
    }

    private String typeOf(DataType type) {
        if (type instanceof StructType struct) {
            return "STRUCT("
                    + Sql.list(
                            struct.fields(), field -> Sql.name(naming.apply(field)) + " " + typeOf(field.getDataType()))
                    + ")";
        } else if (type instanceof MapType map) {
            return "MAP(" + typeOf(map.getKeyType()) + ", " + typeOf(map.getValueType()) + ")";
        }
        return type instanceof ArrayType list ? typeOf(list.getElementType()) + "[]" : schema.sqlType(type);
    }

    private String problem(String path, Object type, String value, String advice) {
        return Sql.text("The column " + path + " of the Delta table " + location + " has the type " + type
                        + ", which cannot hold the value '")
                + " || left(" + value + "::VARCHAR, 80) || " + Sql.text("' unchanged; " + advice);
    }

    /** Checks are part of a value, because the engine could apply a filter to rows that the query later drops. */
    static String unless(String isWrong, String message, String value) {
        return "CASE WHEN " + isWrong + " THEN error(" + message + ") ELSE " + value + " END";
    }
}
