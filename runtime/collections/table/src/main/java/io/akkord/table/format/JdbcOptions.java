package io.akkord.table.format;

import java.util.List;

/**
 * Configures how a table is read from or written to a database. Instances are immutable, and each setter returns a
 * modified copy. Passwords are supplied on the workers so that they are never stored in the journal.
 *
 * <pre>{@code
 * JdbcOptions login = JdbcOptions.DEFAULT.withUser("reader").withPasswordVariable("AKKORD_JDBC_SHOP");
 * Tables.in(akkord).jdbc("jdbc:postgresql://db/shop", "select * from orders", login).show();
 * }</pre>
 *
 * @param given the options that have been set explicitly
 */
public record JdbcOptions(List<Option> given) {
    /** Sets no option explicitly. */
    public static final JdbcOptions DEFAULT = new JdbcOptions(List.of());

    /** Creates the options from an immutable copy of the list. */
    public JdbcOptions {
        given = List.copyOf(given);
    }

    /** Sets the database user name. */
    public JdbcOptions withUser(String name) {
        return with("user", name);
    }

    /**
     * Reads the password from an environment variable on the workers. The variable name must start with
     * {@code AKKORD_JDBC_}.
     */
    public JdbcOptions withPasswordVariable(String name) {
        return with("password_variable", name);
    }

    /**
     * Reads the password from a file, given as an absolute path that the workers are allowed to read. Queries on these
     * workers can also read that file.
     */
    public JdbcOptions withPasswordFile(String path) {
        return with("password_file", path);
    }

    /**
     * Reads the query in parallel by dividing a column into ranges of equal width. Each range uses its own transaction,
     * so a row whose value in this column changes concurrently may be read twice or missed.
     *
     * @param column a numeric, date or timestamp column
     * @param partitions the number of ranges
     */
    public JdbcOptions withSplitBy(String column, int partitions) {
        return with("split_by", column).with("partitions", partitions);
    }

    /**
     * Sets whether the ranges of {@link #withSplitBy} are read from one snapshot of the database, which is the default.
     * With {@code false}, all workers read them, each in a transaction of its own. Use that only for rows that do not
     * change meanwhile, because one could be read twice or missed.
     */
    public JdbcOptions withSnapshot(boolean isShared) {
        return with("snapshot", isShared);
    }

    /**
     * Sets whether filters, the column selection and the limit are pushed down into the database query. The default is
     * true.
     */
    public JdbcOptions withPushdown(boolean isEnabled) {
        return with("pushdown", isEnabled);
    }

    private JdbcOptions with(String name, Object value) {
        return new JdbcOptions(new Option(name, List.of(value.toString())).among(given));
    }
}
