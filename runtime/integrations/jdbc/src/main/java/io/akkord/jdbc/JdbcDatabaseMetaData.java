package io.akkord.jdbc;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.statement.InformationSchema;
import io.akkord.table.internal.statement.SqlSession;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.RowIdLifetime;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows the views, tables and macros of a connection. All constant answers are in {@code metadata.properties}. */
final class JdbcDatabaseMetaData extends JdbcObject<DatabaseMetaData> {
    private static final ResourceBundle CONSTANTS = ResourceBundle.getBundle("io.akkord.jdbc.metadata", Locale.ROOT);
    private static final Pattern LIKE_PART = Pattern.compile("(?s)\\\\?(.)");
    private static final List<SqlSession.Kind> TABLE_TYPES = List.of(SqlSession.Kind.TABLE, SqlSession.Kind.VIEW);

    /** The values that all rows with such columns share. */
    private static final Map<String, String> PLACE = Map.of(
            "TABLE_CAT", InformationSchema.CATALOG,
            "TABLE_CATALOG", InformationSchema.CATALOG,
            "FUNCTION_CAT", InformationSchema.CATALOG,
            "TABLE_SCHEM", InformationSchema.SCHEMA,
            "FUNCTION_SCHEM", InformationSchema.SCHEMA);

    private final JdbcConnection connection;

    JdbcDatabaseMetaData(JdbcConnection connection) {
        super(DatabaseMetaData.class);
        this.connection = connection;
    }

    public ResultSet getCatalogs() {
        return result("getCatalogs", Stream.of(Map.of()));
    }

    public ResultSet getSchemas() {
        return getSchemas(null, null);
    }

    public ResultSet getSchemas(@Nullable String catalog, @Nullable String schema) {
        return result("getSchemas", isOurs(catalog, schema) ? Stream.of(Map.of()) : Stream.empty());
    }

    public ResultSet getTableTypes() {
        return result("getTableTypes", TABLE_TYPES.stream().map(kind -> Map.of("TABLE_TYPE", kind.name())));
    }

    public ResultSet getTables(
            @Nullable String catalog, @Nullable String schema, @Nullable String table, String @Nullable [] types)
            throws SQLException {
        List<Map<String, ?>> rows = new ArrayList<>();
        for (SqlSession.Kind kind : TABLE_TYPES) {
            if (types == null || Stream.of(types).anyMatch(type -> type.matches("(?i)(BASE )?" + kind.name()))) {
                names(kind, catalog, schema, table)
                        .forEach(name -> rows.add(Map.of("TABLE_NAME", name, "TABLE_TYPE", kind.name())));
            }
        }
        return result("getTables", rows.stream());
    }

    public ResultSet getColumns(
            @Nullable String catalog, @Nullable String schema, @Nullable String table, @Nullable String column)
            throws SQLException {
        Set<String> tables = new TreeSet<>();
        for (SqlSession.Kind kind : TABLE_TYPES) {
            tables.addAll(names(kind, catalog, schema, table));
        }
        List<Map<String, ?>> rows = new ArrayList<>();
        for (String name : tables) {
            List<Column> columns = columnsOf(name, tables.size() == 1);
            IntStream.range(0, columns.size())
                    .filter(i -> matches(column, columns.get(i).name()))
                    .forEach(i -> rows.add(describe(name, columns.get(i), i + 1)));
        }
        return result("getColumns", rows.stream());
    }

    /** A view whose files are gone must not hide all other tables. */
    private List<Column> columnsOf(String table, boolean isOnlyTable) throws SQLException {
        try {
            return connection.withSql(session ->
                    session.query("FROM " + Sql.name(table), List.of()).schema());
        } catch (TableException broken) {
            if (isOnlyTable) {
                throw broken;
            }
            connection.warnings.add("the columns of " + table + " are left out: " + broken.getMessage());
            return List.of();
        }
    }

    private static Map<String, ?> describe(String table, Column column, int position) {
        JdbcType type = JdbcType.of(column.type());
        return Map.ofEntries(
                Map.entry("TABLE_NAME", table),
                Map.entry("COLUMN_NAME", column.name()),
                Map.entry("DATA_TYPE", type.code()),
                Map.entry("TYPE_NAME", type.name()),
                Map.entry("COLUMN_SIZE", type.precision()),
                Map.entry("DECIMAL_DIGITS", type.scale()),
                Map.entry("NUM_PREC_RADIX", 10),
                Map.entry("NULLABLE", DatabaseMetaData.columnNullable),
                Map.entry("ORDINAL_POSITION", position),
                Map.entry("IS_NULLABLE", "YES"),
                Map.entry("IS_AUTOINCREMENT", "NO"),
                Map.entry("IS_GENERATEDCOLUMN", "NO"));
    }

    public ResultSet getFunctions(@Nullable String catalog, @Nullable String schema, @Nullable String function)
            throws SQLException {
        return result(
                "getFunctions",
                names(SqlSession.Kind.MACRO, catalog, schema, function).stream()
                        .map(name -> Map.of(
                                "FUNCTION_NAME",
                                name,
                                "SPECIFIC_NAME",
                                name,
                                "FUNCTION_TYPE",
                                DatabaseMetaData.functionResultUnknown)));
    }

    public ResultSet getTypeInfo() {
        return result(
                "getTypeInfo",
                JdbcType.ALL.stream()
                        .sorted(Comparator.comparingInt(JdbcType::code))
                        .map(JdbcDatabaseMetaData::typeInfo));
    }

    private static Map<String, ?> typeInfo(JdbcType type) {
        return Map.ofEntries(
                Map.entry("TYPE_NAME", type.name()),
                Map.entry("DATA_TYPE", type.code()),
                Map.entry("PRECISION", type.precision()),
                Map.entry("NULLABLE", DatabaseMetaData.typeNullable),
                Map.entry("CASE_SENSITIVE", type.isText()),
                Map.entry("SEARCHABLE", DatabaseMetaData.typeSearchable),
                Map.entry("UNSIGNED_ATTRIBUTE", type.isNumber() && !type.isSigned()),
                Map.entry("FIXED_PREC_SCALE", false),
                Map.entry("AUTO_INCREMENT", false),
                Map.entry("MINIMUM_SCALE", 0),
                Map.entry("MAXIMUM_SCALE", type.scale()),
                Map.entry("NUM_PREC_RADIX", 10));
    }

    private List<String> names(
            SqlSession.Kind kind, @Nullable String catalog, @Nullable String schema, @Nullable String pattern)
            throws SQLException {
        return connection.withSql(session -> session.names(kind)).stream()
                .filter(name -> isOurs(catalog, schema) && matches(pattern, name))
                .toList();
    }

    /** An empty text asks for what has no catalog or schema, and finds everything too. */
    private static boolean isOurs(@Nullable String catalog, @Nullable String schema) {
        return (matches(catalog, InformationSchema.CATALOG) || matches(catalog, ""))
                && (matches(schema, InformationSchema.SCHEMA) || matches(schema, ""));
    }

    private static boolean matches(@Nullable String pattern, String name) {
        return pattern == null
                || name.matches("(?is)" + LIKE_PART.matcher(pattern).replaceAll(JdbcDatabaseMetaData::asRegex));
    }

    private static String asRegex(MatchResult part) {
        return switch (part.group()) {
            case "%" -> ".*";
            case "_" -> ".";
            default -> Matcher.quoteReplacement(Pattern.quote(part.group(1)));
        };
    }

    private static ResultSet result(String method, Stream<Map<String, ?>> rows) {
        List<Column> columns = Stream.of(CONSTANTS.getString(method).split(" "))
                .map(column -> column.split(":"))
                .map(column -> new Column(column[0], column.length > 1 ? column[1] : "VARCHAR"))
                .toList();
        return JdbcResultSet.of(
                columns,
                rows.map(row -> Names.of(columns).stream()
                        .map(name -> row.containsKey(name) ? row.get(name) : PLACE.get(name))
                        .toList()));
    }

    @Override
    Object otherwise(Method method, Object[] arguments) {
        return switch (method.getName()) {
            case "getConnection" -> connection.proxy;
            case "getURL" -> connection.url.address();
            case "getDriverMajorVersion", "getDatabaseMajorVersion" -> AkkordDriver.MAJOR_VERSION;
            case "getDriverMinorVersion", "getDatabaseMinorVersion" -> AkkordDriver.MINOR_VERSION;
            case "getDriverVersion", "getDatabaseProductVersion" ->
                AkkordDriver.MAJOR_VERSION + "." + AkkordDriver.MINOR_VERSION;
            case "getRowIdLifetime" -> RowIdLifetime.ROWID_UNSUPPORTED;
            case "getMaxLogicalLobSize" -> 0L;
            case "supportsResultSetType" -> arguments[0].equals(ResultSet.TYPE_FORWARD_ONLY);
            case "supportsResultSetConcurrency" ->
                arguments[0].equals(ResultSet.TYPE_FORWARD_ONLY) && arguments[1].equals(ResultSet.CONCUR_READ_ONLY);
            case "supportsResultSetHoldability" -> arguments[0].equals(ResultSet.HOLD_CURSORS_OVER_COMMIT);
            case "supportsTransactionIsolationLevel" -> arguments[0].equals(Connection.TRANSACTION_NONE);
            case "getImportedKeys", "getExportedKeys" -> result("getCrossReference", Stream.empty());
            case "getVersionColumns" -> result("getBestRowIdentifier", Stream.empty());
            default -> constant(method.getName(), method.getReturnType());
        };
    }

    private static Object constant(String method, Class<?> type) {
        String text = CONSTANTS.containsKey(method) ? CONSTANTS.getString(method) : "";
        if (type == ResultSet.class) {
            return result(method, Stream.empty());
        } else if (type == boolean.class) {
            return Boolean.valueOf(text);
        } else if (type == int.class) {
            return text.isEmpty() ? 0 : Integer.parseInt(text);
        }
        return text;
    }
}
