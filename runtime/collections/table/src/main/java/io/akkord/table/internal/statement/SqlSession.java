package io.akkord.table.internal.statement;

import io.akkord.table.Table;
import io.akkord.table.TableWriter;
import io.akkord.table.Tables;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.source.sql.SqlTokens;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Interprets statements, and keeps what they define. Only queries and macros reach an engine. For one thread at a time. */
public final class SqlSession implements AutoCloseable {

    public static final String STATEMENTS = """
            select ... from 'sales/*.csv';       Queries CSV, JSON or Parquet files, directories or patterns.
            describe QUERY;  describe 'FILE';    Lists the columns and their types.
            summarize QUERY;  summarize 'FILE';  Shows the count, minimum, maximum and mean of each column.
            explain QUERY;                       Shows the stages of the query without running it.
            explain analyze QUERY;               Runs the query and shows each stage's rows, bytes and time.
            create view NAME as QUERY;           Names a query. See also drop view NAME; and show tables;
            create table NAME as QUERY;          Stores the rows until you exit or run drop table NAME;
            create macro NAME(a, b) as a + b;    Defines a function. See also as table QUERY; and drop macro NAME;
            set timezone = 'Europe/Berlin';      Sets the time zone of later statements. The default is UTC.
            copy (QUERY) to 'FILE';              Writes one file, in the format that its extension indicates.
            copy ... (escape_formulas);          Writes a CSV file that is safe to open in a spreadsheet.
            create table 'URL' as QUERY;         Creates a Delta Lake table, which the next statements change.
            insert into 'URL' by name QUERY;     Appends rows. See also insert overwrite, and replace where.
            merge into 'URL' t using ...;        Updates or inserts rows by their keys.
            delete from 'URL' where CONDITION;   Deletes rows. See also optimize 'URL'; and vacuum 'URL';""";

    private static final String NAME =
            "(?:\"?memory\"?\\.)?(?:\"?main\"?\\.)?([\\p{L}_][\\p{L}\\w]*+|(?:\"[^\"]*+\")++)";
    private static final String TEXT = "((?:'[^']*+')++)";

    private static final Pattern CREATE = statement("create\\s+(or\\s+replace\\s+)?(?:temp(?:orary)?\\s+)?"
            + "(view|table|macro|function)\\s+(if\\s+not\\s+exists\\s+)?" + NAME
            + "\\s*((\\(.*?\\))?\\s*\\bas\\b(.+))");
    private static final Pattern DROP =
            statement("drop\\s+(view|table|macro|function)\\s+(?:table\\s+)?(if\\s+exists\\s+)?" + NAME);
    private static final Pattern SET_ZONE =
            statement("set\\s+(?:session\\s+)?time\\s*zone\\b\\s*(?:=|to\\b)?\\s*(" + NAME + "|" + TEXT + ")");
    private static final Pattern RESET_ZONE = statement(
            "reset\\s+(?:session\\s+)?time\\s*zone|set\\s+(?:session\\s+)?time\\s*zone\\s*(?:=|to\\b)?\\s*default");
    private static final Pattern ANALYZE = statement("explain\\s*(?:\\banaly[sz]e\\b|\\(\\s*analy[sz]e\\s*\\))(.+)");
    private static final Pattern SHOW = statement("show\\s+(?:all\\s+)?(?:tables|views)");
    private static final Pattern ABOUT = statement("(explain|describe|summarize)\\b(.+)");
    private static final Pattern COPY = statement("copy\\b(.+)\\bto\\s*" + TEXT
            + "(\\s*(?:with\\s*)?\\(\\s*escape_formulas\\b\\s*=?\\s*(true|false)?\\s*\\))?");
    private static final Pattern OTHER = statement(
            "(create|drop|show|copy|insert|merge|optimize|vacuum|update|delete|alter|set|reset|pragma|install|load|attach|call)\\b.*");

    /** Stands for all its rows. */
    private static final Pattern TABLE = statement(NAME + "|" + TEXT + "|read_\\w+\\s*\\(.*");

    /** What a statement can create. Views and tables share their names. */
    public enum Kind {
        TABLE,
        VIEW,
        MACRO;

        private static Kind of(String word) {
            return word.equalsIgnoreCase("function") ? MACRO : valueOf(word.toUpperCase(Locale.ROOT));
        }

        private String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A row of {@code show tables}. */
    public record TableName(String name) {}

    /** The views, tables, macros and time zone of one moment. It keeps the rows of dropped tables until it is released. */
    public final class Savepoint {
        private final Catalog.Definitions definitions = catalog.save();
        private final ZoneId formerZone = zone;

        private Savepoint() {}

        public void restore() {
            definitions.restore();
            zone = formerZone;
        }

        public void release() {
            definitions.release();
        }
    }

    private final Tables tables;
    private final Catalog catalog;
    private ZoneId zone = ZoneOffset.UTC;

    public SqlSession(Tables tables) {
        this.tables = tables;
        this.catalog = new Catalog(tables);
    }

    private static Pattern statement(String form) {
        return Pattern.compile(form, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    }

    public static boolean isQuery(String statement) {
        return Stream.of(ABOUT, OTHER).noneMatch(form -> form.matcher(statement).matches());
    }

    public ZoneId timeZone() {
        return zone;
    }

    public Savepoint save() {
        return new Savepoint();
    }

    /** See {@link Catalog#checkDefinitions}. */
    public void checkDefinitions(boolean isEnabled) {
        catalog.checkDefinitions(isEnabled);
    }

    /** In alphabetical order. */
    public List<String> names(Kind kind) {
        return List.copyOf(catalog.names(kind));
    }

    /**
     * @param statement one of {@link io.akkord.table.internal.source.sql.SqlScript#statements}
     * @param values for {@code {0}}, {@code {1}} and so on; the statement need not use all
     */
    public StatementResult execute(String statement, List<@Nullable Object> values) {
        Matcher parts = CREATE.matcher(SqlTokens.withoutComments(statement));
        if (DeltaStatement.isOne(statement)) {
            return new StatementResult.ToCommit(() -> new DeltaStatement(
                            statement, values, catalog.withMacrosOf(statement), sql -> query(sql, values))
                    .run());
        } else if (parts.matches()) {
            create(parts, values);
        } else if (parts.usePattern(DROP).matches()) {
            drop(Kind.of(parts.group(1)), SqlTokens.unquoted(parts.group(3)), parts.group(2) != null);
        } else if (parts.usePattern(RESET_ZONE).matches()) {
            setTimeZone("Z");
        } else if (parts.usePattern(SET_ZONE).matches()) {
            setTimeZone(SqlTokens.unquoted(parts.group(1)));
        } else {
            return isQuery(statement) ? new StatementResult.OfRows(query(statement, values)) : answer(parts, values);
        }
        return new StatementResult.Done();
    }

    public Table query(String sql, List<@Nullable Object> values) {
        return catalog.query(sql, values);
    }

    private StatementResult answer(Matcher parts, List<@Nullable Object> values) {
        if (parts.usePattern(SHOW).matches()) {
            List<TableName> all = Stream.concat(names(Kind.TABLE).stream(), names(Kind.VIEW).stream())
                    .sorted(String.CASE_INSENSITIVE_ORDER)
                    .map(TableName::new)
                    .toList();
            return new StatementResult.OfRows(tables.of(all, TableName.class));
        } else if (parts.usePattern(ANALYZE).matches()) {
            return new StatementResult.OfPlan(
                    tableOrQuery(parts.group(1), values).explainAnalyze());
        } else if (parts.usePattern(ABOUT).matches()) {
            Table table = tableOrQuery(parts.group(2), values);
            return switch (parts.group(1).toLowerCase(Locale.ROOT)) {
                case "explain" -> new StatementResult.OfPlan(table.explain());
                case "describe" -> new StatementResult.OfRows(tables.of(table.schema(), Column.class));
                default -> new StatementResult.OfRows(table.describe());
            };
        } else if (parts.usePattern(COPY).matches()) {
            TableWriter table = tableOrQuery(parts.group(1), values).write();
            boolean escapes = parts.group(3) != null && !"false".equalsIgnoreCase(parts.group(4));
            return new StatementResult.ToWrite(
                    escapes ? table.escapeFormulas() : table, SqlTokens.unquoted(parts.group(2)));
        }
        String keyword = parts.usePattern(OTHER).matches() ? parts.group(1) : "text";
        String hint = keyword.equalsIgnoreCase("copy")
                ? "\ncopy writes one file in the format of its extension, and has no options such as format or"
                        + " partition_by. To write a partitioned directory, call table.write().partitionBy(...) in Java."
                : "";
        throw new TableException("this " + keyword
                + " is not a supported statement; Akkord supports these:\n"
                + STATEMENTS.indent(2).stripTrailing() + hint);
    }

    private void create(Matcher parts, List<@Nullable Object> values) {
        Kind kind = Kind.of(parts.group(2));
        String name = SqlTokens.unquoted(parts.group(4));
        Kind taken = (kind == Kind.MACRO ? Stream.of(kind) : Stream.of(Kind.TABLE, Kind.VIEW))
                .filter(each -> catalog.names(each).contains(name))
                .findFirst()
                .orElse(null);
        if (taken != null && parts.group(3) != null) {
            return;
        }
        if (taken != null && (taken != kind || parts.group(1) == null)) {
            throw new TableException("there is a " + taken.word() + " " + name + " already; use: "
                    + (taken == kind ? "create or replace " : "drop ") + taken.word());
        }
        String query = parts.group(6) == null
                ? parts.group(7)
                : "FROM (" + parts.group(7) + ") AS " + Sql.name("#") + parts.group(6);
        switch (kind) {
            case TABLE -> catalog.createTable(name, query(query, values));
            case VIEW -> catalog.createView(name, query, values);
            case MACRO -> catalog.createMacro(name, Sql.name(name) + parts.group(5));
        }
    }

    private void drop(Kind kind, String name, boolean mayBeMissing) {
        if (catalog.names(kind).contains(name)) {
            catalog.drop(kind, name);
        } else if (!mayBeMissing) {
            throw new TableException(
                    "there is no " + kind.word() + " " + name + "; the " + kind.word() + "s are " + names(kind));
        }
    }

    /** @param name of a region in any case, or an offset */
    public void setTimeZone(String name) {
        try {
            ZoneId named = ZoneId.of(ZoneId.getAvailableZoneIds().stream()
                            .filter(name::equalsIgnoreCase)
                            .findFirst()
                            .orElse(name))
                    .normalized();
            catalog.setTimeZone(named);
            zone = named;
        } catch (DateTimeException unknown) {
            throw new TableException(
                    "there is no time zone " + name + "; use a zone such as 'Europe/Berlin', 'UTC' or '+05:30'",
                    unknown);
        }
    }

    private Table tableOrQuery(String text, List<@Nullable Object> values) {
        return query(TABLE.matcher(text.strip()).matches() ? "FROM " + text : text, values);
    }

    /** Deletes the rows of the tables that statements have created. */
    @Override
    public void close() {
        catalog.close();
    }
}
