package io.akkord.persistence.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables of a schema beside those of Akka Persistence: the index of graphs, leases, results, the timeline and the outbox. */
public record AddedTables(String schema) {

    /** The name of the constraint that admits only the lease rows of this version. An older node shows it in its log. */
    public static final String FENCE_NAME = "needs_akkord_0_5_or_later";

    public static final String FENCE =
            FENCE_NAME + " CHECK (cluster IS NULL OR starts_with(process, '" + IndexTables.LEASE_PREFIX + "'))";

    private static final String SCRIPT = Stream.of("leases.sql", "results.sql", "timelines.sql", "outbox.sql")
            .map(PostgresSchema::script)
            .collect(Collectors.joining("\n", new IndexTables("${schema}").sql() + "\n\n", ""))
            .replace("${fence}", FENCE);

    private static final List<String> NAMES = Pattern.compile(
                    "CREATE (?:UNLOGGED )?TABLE IF NOT EXISTS \\$\\{schema}\\.(\\w+)")
            .matcher(SCRIPT)
            .results()
            .map(table -> table.group(1))
            .toList();

    private static final String WRITABLE = """
            SELECT tab.relname FROM pg_class AS tab JOIN pg_namespace AS place ON place.oid = tab.relnamespace
            WHERE place.nspname = '%s' AND tab.relkind = 'r'
              AND has_table_privilege(tab.oid, 'SELECT') AND has_table_privilege(tab.oid, 'INSERT')
              AND has_table_privilege(tab.oid, 'UPDATE') AND has_table_privilege(tab.oid, 'DELETE')""";

    /** Returns idempotent statements that create the tables. */
    public String sql() {
        return SCRIPT.replace("${schema}", schema).strip();
    }

    /** Returns the tables that are missing, or that this user may not read and write. */
    public List<String> unusable(Connection connection) throws SQLException {
        List<String> writable = new IndexTables(schema).query(connection, WRITABLE, row -> row.getString(1));
        return NAMES.stream().filter(name -> !writable.contains(name)).toList();
    }
}
