package io.akkord.table.internal.source.sql;

import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.file.DriftedTypes;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.TableException;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A column of a PIVOT statement whose values come from the data. DuckDB turns such a query into several statements: it makes an
 * enum of the values, and pivots on that. Akkord does the same, with a distributed query for the values.
 *
 * @param column the expression after ON
 * @param valuesQuery gives the values as texts, in the order of their columns
 * @param before the query's text before the column
 * @param after the query's text after the column and its subquery
 */
public record DynamicPivot(String column, String valuesQuery, String before, String after) {
    private static final int MOST_VALUES = 10_000;
    private static final String[] QUERY_STARTS = {
        "select", "from", "with", "values", "table", "pivot", "pivot_wider", "unpivot", "pivot_longer"
    };
    private static final String[] COLUMN_ENDS = {
        ",", "using", "group", "order", "limit", "offset", "fetch", "union", "except", "intersect"
    };

    /** The values of a pivot column, as a temporary enum. The text of a time depends on the zone. */
    public record Values(List<String> texts, ZoneId zone) implements Binding {
        private String name() {
            return Names.ofContent("pivot", Sql.list(texts, Sql::text));
        }

        @Override
        public void bind(Workspace workspace) throws SQLException {
            workspace.execute("CREATE TEMP TYPE " + name() + " AS ENUM (" + Sql.list(texts, Sql::text) + ")");
        }
    }

    /** Returns the column that ends first in the text. Its values cannot depend on those of another one. */
    public static Optional<DynamicPivot> firstIn(String query) {
        if (!query.toLowerCase(Locale.ROOT).contains("pivot")) {
            return Optional.empty();
        }
        SqlTokens tokens = new SqlTokens(query);
        List<DynamicPivot> found = new ArrayList<>();
        for (int pivot = 0; pivot < tokens.size(); pivot++) {
            int on = isStatement(tokens, pivot) ? endOfSource(tokens, pivot + 1) : -1;
            for (int at = on; tokens.is(at, "on", ","); at = tokens.find(at + 1, COLUMN_ENDS)) {
                column(tokens, pivot, on, at + 1).ifPresent(found::add);
            }
        }
        return found.stream().max(Comparator.comparingInt(pivot -> pivot.after.length()));
    }

    /** Returns the whole query with these values for the column. */
    public String withValues(Values values) {
        if (values.texts.size() > MOST_VALUES) {
            throw new TableException("PIVOT finds more than " + MOST_VALUES + " values of " + column
                    + ", and each would be a column; group by it, or list the values: ON " + column + " IN (...)");
        }
        return before + " (" + column + ") IN " + values.name() + " " + after;
    }

    /** The clause {@code t PIVOT (... FOR ... IN ...)} always lists its values. */
    private static boolean isStatement(SqlTokens tokens, int at) {
        return tokens.is(at, "pivot", "pivot_wider")
                && !tokens.is(at - 1, ".", "as")
                && !(tokens.is(at + 1, "(") && tokens.is(tokens.find(at + 2, "for"), "for"));
    }

    /** Skips the ON and USING clauses that belong to joins. */
    private static int endOfSource(SqlTokens tokens, int from) {
        int openJoins = 0;
        int at = from - 1;
        while (true) {
            at = tokens.find(at + 1, "join", "cross", "natural", "positional", "on", "using", "group");
            if (tokens.is(at, "join")) {
                openJoins++;
            } else if (tokens.is(at, "cross", "natural", "positional")
                    || (openJoins > 0 && tokens.is(at, "on", "using"))) {
                openJoins--;
            } else {
                return at;
            }
        }
    }

    private static Optional<DynamicPivot> column(SqlTokens tokens, int pivot, int on, int from) {
        int to = tokens.find(from, COLUMN_ENDS);
        int in = from;
        while (tokens.after(tokens.after(in)) < to) {
            in = tokens.after(in);
        }
        boolean hasList = tokens.is(in, "in") && !tokens.is(in - 1, "not");
        if (from >= to || (hasList && !(tokens.is(in + 1, "(") && tokens.is(in + 2, QUERY_STARTS)))) {
            return Optional.empty();
        }
        String column = tokens.text(from, hasList ? in : to);
        String values = hasList
                ? "SELECT CAST(#1 AS VARCHAR) FROM " + tokens.text(in + 1, to) + " WHERE #1 IS NOT NULL"
                : "SELECT DISTINCT " + asText(column) + " FROM " + tokens.text(pivot + 1, on) + " WHERE (" + column
                        + ") IS NOT NULL ORDER BY 1 LIMIT " + (MOST_VALUES + 1);
        return Optional.of(new DynamicPivot(
                column, inScope(tokens, pivot, values), tokens.text(0, from), tokens.text(to, tokens.size())));
    }

    /** The order of the columns changes no value, and that of a formatted text is never refused. */
    private static String asText(String column) {
        String text = "CAST((" + column + ") AS VARCHAR)";
        return DriftedTypes.mayAllowForNumbersAsText() ? "printf('%s', " + text + ")" : text;
    }

    /** Puts a query under the common table expressions that are visible at a token. */
    private static String inScope(SqlTokens tokens, int place, String select) {
        String query = select;
        for (int with = place - 1; with >= 0; with--) {
            if (tokens.is(with, "with") && (with == 0 || tokens.is(with - 1, "(")) && tokens.find(with) > place) {
                int end = endOfEntriesBefore(tokens, with, place);
                query = end == with ? query : tokens.text(with, end) + " FROM (" + query + ")";
            }
        }
        return query;
    }

    private static int endOfEntriesBefore(SqlTokens tokens, int with, int place) {
        int end = with;
        do {
            int next = tokens.after(tokens.find(tokens.find(end, "as"), "("));
            if (next > place) {
                break;
            }
            end = next;
        } while (tokens.is(end, ","));
        return end;
    }
}
