package io.akkord.table.format;

import java.util.List;

/** How a database is read. Each method gives a changed copy. */
public record JdbcOptions(List<Option> given) {
    public JdbcOptions {
        given = List.copyOf(given);
    }

    public static JdbcOptions defaults() {
        return new JdbcOptions(List.of());
    }

    public JdbcOptions user(String name) {
        return with("user", name);
    }

    /** The environment variable of the workers that holds the password. Its name begins with {@code AKKORD_JDBC_}. */
    public JdbcOptions passwordVariable(String name) {
        return with("password_variable", name);
    }

    /** The file that holds the password, by an absolute path that the workers may read. */
    public JdbcOptions passwordFile(String path) {
        return with("password_file", path);
    }

    /** Reads equal ranges of a column of numbers, dates or timestamps side by side, each in a transaction of its own. */
    public JdbcOptions splitBy(String column, int partitions) {
        return with("split_by", column).with("partitions", partitions);
    }

    /** Whether the filters, columns and limit of a table's query are added to the query that the database gets. Default: yes. */
    public JdbcOptions pushdown(boolean isEnabled) {
        return with("pushdown", isEnabled);
    }

    private JdbcOptions with(String name, Object value) {
        return new JdbcOptions(new Option(name, List.of(value.toString())).among(given));
    }
}
