package io.akkord.jdbc;

import io.akkord.table.internal.source.sql.SqlScript;
import io.akkord.table.internal.source.sql.SqlTokens;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the parameters and escapes of JDBC to Akkord's SQL. */
final class JdbcSyntax {
    /** A struct such as {@code {d : 1}} has a colon after its first word. */
    private static final Pattern MARK = Pattern.compile(
            "(?i)\\{\\s*(d|t|ts|fn|oj|escape|limit)\\b(?!\\s*:)|(?:\\?|(?<![\\w$])\\$)([1-9]\\d{0,3})\\b|[?{}]");

    private static final Map<String, String> ESCAPES =
            Map.of("d", " DATE ", "t", " TIME ", "ts", " TIMESTAMP ", "escape", " ESCAPE ", "limit", " LIMIT ");

    private JdbcSyntax() {}

    static String translate(String text) throws SQLException {
        List<String> statements = SqlScript.statements(text);
        if (statements.size() != 1) {
            throw new SQLException("the text has " + statements.size() + " statements; execute one at a time", "42000");
        }
        String sql = statements.getFirst();
        if (!SqlScript.placeholders(sql).isEmpty()) {
            throw new SQLException("in JDBC, write ? for a value instead of a number in braces", "42000");
        }
        StringBuilder translated = new StringBuilder();
        Deque<String> closers = new ArrayDeque<>();
        int parameters = 0;
        boolean hasNumbers = false;
        int start = 0;
        for (Matcher mark = MARK.matcher(SqlTokens.masked(sql)); mark.find(); start = mark.end()) {
            translated.append(sql, start, mark.start());
            if (mark.group(2) != null) {
                hasNumbers = true;
                translated
                        .append(" {")
                        .append(Integer.parseInt(mark.group(2)) - 1)
                        .append("} ");
            } else if (mark.group().equals("?")) {
                translated.append(" {").append(parameters++).append("} ");
            } else if (mark.group().equals("}")) {
                translated.append(closers.isEmpty() ? "}" : closers.pop());
            } else {
                String escape = mark.group(1);
                if ("fn".equalsIgnoreCase(escape)) {
                    requireSameMeaning(sql.substring(mark.end()).strip().split("\\W", 2)[0]);
                }
                closers.push(escape == null ? "}" : " ");
                translated.append(escape == null ? "{" : ESCAPES.getOrDefault(escape.toLowerCase(Locale.ROOT), " "));
            }
        }
        if (hasNumbers && parameters > 0) {
            throw new SQLException("the statement mixes ? with numbered parameters such as $1; use one form", "42000");
        }
        return translated.append(sql, start, sql.length()).toString();
    }

    private static void requireSameMeaning(String function) throws SQLException {
        if (Set.of("log", "dayofweek", "length").contains(function.toLowerCase(Locale.ROOT))) {
            throw new SQLFeatureNotSupportedException(
                    "DuckDB's " + function + " differs from that of JDBC; call it without {fn}", "0A000");
        }
    }
}
