package io.akkord.table.internal.statement;

import static java.util.Map.entry;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.schema.Column;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Describes a {@link Catalog} as DuckDB's information_schema and catalog functions do. A resource lists their columns.
 * A row holds its values under the names of both, and each table takes those that it has.
 *
 * @param tables holds the names of the stored tables
 * @param views holds the query of each view
 * @param columns gives the columns of a table or a view, and none for a view that is broken
 */
public record InformationSchema(
        List<String> tables, Map<String, String> views, Function<String, List<Column>> columns) {
    /** The only catalog, with the name that {@code current_database()} returns. */
    public static final String CATALOG = "memory";

    /** The only schema. */
    public static final String SCHEMA = "main";

    private static final ResourceBundle LAYOUTS =
            ResourceBundle.getBundle("io.akkord.table.internal.statement.information_schema", Locale.ROOT);
    private static final Pattern NAME =
            Pattern.compile("(?i)(?:(?:(?:system|memory)\\.)?information_schema\\.|(?=duckdb_))(\\w+)");
    private static final Pattern DECIMAL = Pattern.compile("DECIMAL\\((\\d+),(\\d+)\\)");
    private static final Map<String, Integer> BITS = Map.of(
            "TINYINT", 8, "SMALLINT", 16, "INTEGER", 32, "BIGINT", 64, "HUGEINT", 128, "FLOAT", 24, "DOUBLE", 53);

    private static final Map<String, ?> COMMON = Map.ofEntries(
            entry("catalog_name", CATALOG),
            entry("table_catalog", CATALOG),
            entry("database_name", CATALOG),
            entry("schema_name", SCHEMA),
            entry("table_schema", SCHEMA),
            entry("check_option", "NONE"),
            entry("is_insertable_into", "NO"),
            entry("is_updatable", "NO"),
            entry("is_typed", "NO"),
            entry("internal", false),
            entry("temporary", false),
            entry("has_primary_key", false),
            entry("readonly", true));

    /** Returns the table of this schema, or the catalog function, that a name means. */
    static Optional<String> tableNamed(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? Optional.of(parts.group(1).toLowerCase(Locale.ROOT)).filter(LAYOUTS::containsKey)
                : Optional.empty();
    }

    /** Returns a query that holds the present rows of a table. */
    String query(String table) {
        List<Column> layout = Stream.of(LAYOUTS.getString(table).split(" "))
                .map(column -> column.split(":"))
                .map(column -> new Column(column[0], column.length > 1 ? column[1] : "VARCHAR"))
                .toList();
        List<Map<String, ?>> rows = rows(table);
        if (rows.isEmpty()) {
            return Sql.empty(layout);
        }
        List<Column> filled = layout.stream()
                .filter(column -> rows.stream().anyMatch(row -> row.containsKey(column.name())))
                .toList();
        String items = Sql.list(layout, column -> {
            String name = Sql.name(column.name());
            return Sql.cast(filled.contains(column) ? "v." + name : "NULL", column.type()) + " AS " + name;
        });
        String values = Sql.list(rows, row -> "(" + Sql.list(filled, column -> literal(row, column)) + ")");
        return "SELECT " + items + " FROM (VALUES " + values + ") v("
                + Sql.list(filled, column -> Sql.name(column.name())) + ")";
    }

    private static String literal(Map<String, ?> row, Column column) {
        Object value = row.get(column.name());
        return value == null ? "NULL" : Sql.text(value);
    }

    private List<Map<String, ?>> rows(String table) {
        Stream<String> all = Stream.concat(tables.stream(), views.keySet().stream());
        Stream<Map<String, ?>> rows = switch (table) {
            case "schemata", "duckdb_schemas", "duckdb_databases" -> Stream.of(COMMON);
            case "tables" -> all.map(name -> about(name, Map.of()));
            case "duckdb_tables" -> tables.stream().map(name -> about(name, Map.of()));
            case "views", "duckdb_views" -> views.keySet().stream().map(name -> about(name, Map.of()));
            case "columns" -> all.flatMap(name -> columnsOf(name, "YES", "NEVER"));
            case "duckdb_columns" -> all.flatMap(name -> columnsOf(name, "true", "false"));
            default -> Stream.empty();
        };
        return rows.toList();
    }

    private Stream<Map<String, ?>> columnsOf(String table, String isNullable, String isGenerated) {
        List<Column> own = columns.apply(table);
        return IntStream.range(0, own.size()).mapToObj(i -> {
            Map<String, Object> row = describe(own.get(i), i + 1);
            row.putAll(Map.of("is_nullable", isNullable, "is_generated", isGenerated));
            return about(table, row);
        });
    }

    private Map<String, ?> about(String table, Map<String, ?> values) {
        Map<String, Object> row = new HashMap<>(COMMON);
        row.putAll(values);
        row.putAll(Map.of("table_name", table, "table_type", "BASE TABLE"));
        String query = views.get(table);
        if (query != null) {
            String definition = "CREATE VIEW " + Sql.name(table) + " AS " + query.strip() + ";";
            row.putAll(
                    Map.of("view_name", table, "table_type", "VIEW", "view_definition", definition, "sql", definition));
        }
        return row;
    }

    private static Map<String, Object> describe(Column column, int position) {
        Map<String, Object> row = new HashMap<>(Map.of(
                "column_name",
                column.name(),
                "ordinal_position",
                position,
                "column_index",
                position,
                "data_type",
                column.type()));
        Matcher decimal = DECIMAL.matcher(column.type());
        Integer bits = BITS.get(column.type());
        if (decimal.matches()) {
            row.putAll(numeric(decimal.group(1), 10, decimal.group(2)));
        } else if (bits != null) {
            row.putAll(numeric(bits, 2, 0));
        }
        return row;
    }

    private static Map<String, Object> numeric(Object precision, int radix, Object scale) {
        return Map.of("numeric_precision", precision, "numeric_precision_radix", radix, "numeric_scale", scale);
    }
}
