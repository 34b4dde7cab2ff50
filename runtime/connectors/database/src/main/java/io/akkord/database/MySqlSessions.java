package io.akkord.database;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Prepares new connections to MariaDB and MySQL, which have no settings for one transaction. Their proxies keep the variables of
 * each client apart, but a driver's pool does not, so closing a connection restores them.
 */
final class MySqlSessions {

    /** Each server has only some of these. Writers change the time zone themselves. */
    private static final String VARIABLES = """
            SHOW SESSION VARIABLES WHERE variable_name IN ('sql_mode', 'default_storage_engine', 'time_zone',
              'innodb_snapshot_isolation', 'max_statement_time', 'lock_wait_timeout', 'innodb_lock_wait_timeout')""";

    /** Otherwise the server cuts values to fit, and takes the number 0 for a request to generate a key. */
    private static final String EXACT_MODES = "STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO";

    private MySqlSessions() {}

    static Connection prepare(Connection connection, Connections.Use use) throws SQLException {
        Map<String, Object> before = Statements.query(connection, VARIABLES, 0, rows -> {
            Map<String, Object> variables = new TreeMap<>();
            while (rows.next()) {
                String value = rows.getString(2);
                variables.put(rows.getString(1), value.matches("[\\d.]+") ? new BigDecimal(value) : value);
            }
            return variables;
        });
        Map<String, Object> wanted = limits(before, Connections.statementMillis(connection));
        if (use.writes()) {
            wanted.put("sql_mode", (before.getOrDefault("sql_mode", "") + "," + EXACT_MODES).replaceFirst("^,", ""));
            wanted.put("default_storage_engine", "InnoDB");
            // A write replaces the latest row, whatever its transaction has read before.
            wanted.put("innodb_snapshot_isolation", "OFF");
        }
        wanted.keySet().retainAll(before.keySet());
        set(connection, wanted);
        return Forwarding.of(Connection.class, connection, (method, call) -> {
            if (!method.getName().equals("close")) {
                return call.proceed();
            }
            try (connection) {
                set(connection, before);
            }
            return null;
        });
    }

    private static Map<String, Object> limits(Map<String, Object> users, long own) {
        long statement = Connections.least(millis(users, "max_statement_time"), own);
        Map<String, Object> limits = new HashMap<>();
        limits.put("max_statement_time", BigDecimal.valueOf(statement, 3));
        for (String name : new String[] {"lock_wait_timeout", "innodb_lock_wait_timeout"}) {
            limits.put(name, Math.max(1, Math.min(millis(users, name), Connections.lockMillis(statement)) / 1000));
        }
        return limits;
    }

    private static long millis(Map<String, Object> variables, String name) {
        return variables.get(name) instanceof BigDecimal seconds
                ? seconds.movePointRight(3).longValue()
                : 0;
    }

    private static void set(Connection connection, Map<String, Object> variables) throws SQLException {
        if (!variables.isEmpty()) {
            Statements.execute(
                    connection,
                    variables.entrySet().stream()
                            .map(variable -> variable.getKey() + " = "
                                    + (variable.getValue() instanceof String text
                                            ? "'" + text.replace("'", "''") + "'"
                                            : variable.getValue()))
                            .collect(Collectors.joining(", ", "SET SESSION ", "")));
        }
    }
}
