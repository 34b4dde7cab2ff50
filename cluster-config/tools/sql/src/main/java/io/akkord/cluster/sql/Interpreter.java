package io.akkord.cluster.sql;

import io.akkord.api.Session;
import io.akkord.api.SettingsException;
import io.akkord.table.SqlScript;
import io.akkord.table.Table;
import io.akkord.table.TableWriter;
import io.akkord.table.Tables;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs statements: queries, and the few that are about queries. These never reach an engine, which is given queries only. */
final class Interpreter {

    static final String STATEMENTS =
            """
            select ... from 'sales/*.csv';       a query on CSV, JSON or Parquet files, folders or patterns
            describe QUERY;  describe 'FILE';    its columns and their types
            summarize QUERY;  summarize 'FILE';  counts, least and greatest values, means
            explain QUERY;                       its stages, without running it
            create view NAME as QUERY;           a name for it, until the end; also drop view NAME; and show tables;
            copy (QUERY) to 'FILE';              writes one file, in the format of its ending
            copy ... (escape_formulas);          the same, for CSV that people will open in a spreadsheet""";

    private static final String NAME = "([\\p{L}_][\\p{L}\\w]*+|(?:\"[^\"]*+\")++)";
    private static final String TEXT = "((?:'[^']*+')++)";

    private static final Pattern CREATE =
            statement("create\\s+(or\\s+replace\\s+)?(?:temp(?:orary)?\\s+)?view\\s+" + NAME + "\\s*\\bas\\b(.+)");
    private static final Pattern DROP = statement("drop\\s+view\\s+(if\\s+exists\\s+)?" + NAME);
    private static final Pattern SHOW = statement("show\\s+(?:all\\s+)?(?:tables|views)");
    private static final Pattern ABOUT = statement("(explain|describe|summarize)\\b(.+)");
    private static final Pattern COPY = statement("copy\\b(.+)\\bto\\s*" + TEXT
            + "(\\s*(?:with\\s*)?\\(\\s*escape_formulas\\b\\s*=?\\s*(true|false)?\\s*\\))?");
    private static final Pattern OTHER =
            statement("(create|drop|show|copy|insert|update|delete|alter|set|pragma|install|load|attach|call)\\b.*");

    /** Stands for all its rows. */
    private static final Pattern TABLE = statement(NAME + "|" + TEXT + "|read_\\w+\\s*\\(.*");

    private static final Pattern FRACTION = Pattern.compile("[-+]?\\d{0,19}\\.\\d{1,19}");

    /** A row of {@code show tables}. */
    public record View(String name) {}

    private final Map<String, Table> views = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Tables tables;
    private final List<String> values;
    private final ResultWriter writer;

    Interpreter(Session session, List<String> values, ResultWriter writer) {
        this.tables = Tables.in(session).onGuess(writer.guesses());
        this.values = values;
        this.writer = writer;
    }

    private static Pattern statement(String form) {
        return Pattern.compile(form, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    }

    static boolean isQuery(String statement) {
        return Stream.of(ABOUT, OTHER).noneMatch(form -> form.matcher(statement).matches());
    }

    static void requireValues(List<Integer> placeholders, List<String> values) {
        for (int each : placeholders) {
            if (each >= values.size()) {
                throw new SettingsException(
                        "{" + each + "} has no value; give a --value for each number from {0} on, in their order");
            }
        }
    }

    /** @throws TableException with a message that a terminal can show, whatever data it cites */
    void run(String statement) {
        try {
            carryOut(statement);
        } catch (TableException | IOException | IllegalArgumentException failed) {
            throw ResultWriter.printable(failed);
        }
    }

    private void carryOut(String statement) throws IOException {
        Matcher parts = CREATE.matcher(statement);
        if (parts.matches()) {
            create(unquoted(parts.group(2)), parts.group(3), parts.group(1) != null);
        } else if (parts.usePattern(DROP).matches()) {
            drop(unquoted(parts.group(2)), parts.group(1) != null);
        } else if (parts.usePattern(SHOW).matches()) {
            writer.print(tables.of(views.keySet().stream().map(View::new).toList(), View.class));
        } else if (parts.usePattern(ABOUT).matches()) {
            tellAbout(tableOrQuery(parts.group(2)), parts.group(1));
        } else if (parts.usePattern(COPY).matches()) {
            TableWriter table = tableOrQuery(parts.group(1)).write();
            boolean escapes = parts.group(3) != null && !"false".equalsIgnoreCase(parts.group(4));
            writer.write(escapes ? table.escapeFormulas() : table, unquoted(parts.group(2)));
        } else if (parts.usePattern(OTHER).matches()) {
            throw new TableException("this " + parts.group(1) + " is no statement of akkord sql, which has these:\n"
                    + STATEMENTS.indent(2).stripTrailing());
        } else {
            writer.print(query(statement));
        }
    }

    private void create(String name, String select, boolean replaces) {
        if (views.containsKey(name) && !replaces) {
            throw new TableException("there is a view " + name + " already; say: create or replace view");
        }
        Table view = query(select);
        // What is wrong with it is said now, not by each query that uses it.
        view.schema();
        views.put(name, view);
    }

    private void drop(String name, boolean mayBeMissing) {
        if (views.remove(name) == null && !mayBeMissing) {
            throw new TableException("there is no view " + name + "; show tables lists them");
        }
    }

    private void tellAbout(Table table, String what) throws IOException {
        if (what.equalsIgnoreCase("explain")) {
            writer.print(table.explain());
        } else if (what.equalsIgnoreCase("describe")) {
            writer.print(tables.of(table.schema(), Column.class));
        } else {
            writer.print(table.describe());
        }
    }

    private Table tableOrQuery(String text) {
        return query(TABLE.matcher(text.strip()).matches() ? "FROM " + text : text);
    }

    /** A query takes only the values that it uses, so they are numbered anew. */
    private Table query(String text) {
        List<Integer> used = SqlScript.placeholders(text);
        requireValues(used, values);
        return tables.sql(
                SqlScript.replace(text, number -> "{" + used.indexOf(number) + "}"),
                views,
                used.stream().map(values::get).map(Interpreter::typed).toArray());
    }

    /** The engine converts a text to the type of what it is compared with, and would round 9.5 beside whole numbers. */
    private static Object typed(String value) {
        return FRACTION.matcher(value).matches() ? new BigDecimal(value) : value;
    }

    private static String unquoted(String word) {
        String quote = word.substring(0, 1);
        return "\"'".contains(quote) ? word.substring(1, word.length() - 1).replace(quote + quote, quote) : word;
    }
}
