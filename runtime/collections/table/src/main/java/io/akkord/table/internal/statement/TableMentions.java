package io.akkord.table.internal.statement;

import io.akkord.table.internal.source.sql.SqlTokens;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.TreeSet;

/** Finds the names that a query may use as tables, so that a column does not make it depend on a view of the same name. */
final class TableMentions {
    private static final String[] BEFORE_TABLES = {
        "from",
        "join",
        "table",
        "lateral",
        "describe",
        "desc",
        "summarize",
        "show",
        "pivot",
        "unpivot",
        "pivot_wider",
        "pivot_longer"
    };
    private static final String[] AFTER_TABLES = {
        "select", "where", "group", "order", "having", "qualify", "window", "limit"
    };

    private TableMentions() {}

    /** Returns the names with their qualifiers, as in {@code main.sales}. The arguments of table functions count as names. */
    static Set<String> in(String sql) {
        SqlTokens tokens = new SqlTokens(sql);
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Deque<Boolean> outer = new ArrayDeque<>();
        boolean isInFrom = false;
        for (int at = 0; at < tokens.size(); at++) {
            boolean isKeyword = !tokens.is(at - 1, ".");
            if (isInFrom && (tokens.is(at - 1, BEFORE_TABLES) || tokens.is(at - 1, ",", "(", "[", "=", ":", ">"))) {
                names.add(qualifiedName(tokens, at));
            }
            if (tokens.is(at, "(")) {
                outer.push(isInFrom);
                isInFrom &= !tokens.is(at - 1, "using", "on", "and", "or");
            } else if (tokens.is(at, ")")) {
                isInFrom = !outer.isEmpty() && outer.pop();
            } else if (isKeyword && tokens.is(at, BEFORE_TABLES)) {
                isInFrom |= !tokens.is(at, "desc") || at == 0 || tokens.is(at - 1, "(");
            } else if (isKeyword && tokens.is(at, AFTER_TABLES)) {
                isInFrom = false;
            }
        }
        return names;
    }

    private static String qualifiedName(SqlTokens tokens, int at) {
        return tokens.is(at + 1, ".") && at + 2 < tokens.size()
                ? tokens.name(at) + "." + qualifiedName(tokens, at + 2)
                : tokens.name(at);
    }
}
