package io.akkord.table.internal.source.sql;

import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits SQL scripts into statements and finds their placeholders. The methods ignore the contents of string literals,
 * quoted identifiers and comments, and do not validate the SQL.
 */
public final class SqlScript {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d{1,9})}");

    private SqlScript() {}

    /** Returns the statements of a script, without the semicolons and comments between them. */
    public static List<String> statements(String script) {
        List<String> statements = new ArrayList<>();
        int begin = 0;
        for (String piece : SqlTokens.masked(script).split(";")) {
            if (!piece.isBlank()) {
                statements.add(script.substring(
                        begin + piece.length() - piece.stripLeading().length(),
                        begin + piece.stripTrailing().length()));
            }
            begin += piece.length() + 1;
        }
        return List.copyOf(statements);
    }

    /** Returns whether every statement of a script is terminated by a semicolon. An empty script is complete. */
    public static boolean isComplete(String script) {
        String code = SqlTokens.masked(script).strip();
        return code.isEmpty() || code.endsWith(";");
    }

    /** The only query or expression of a text. */
    public static String single(String text) {
        List<String> statements = statements(text);
        if (statements.size() != 1) {
            throw new TableException(
                    "the text has " + statements.size() + " statements, but exactly one is required: " + text);
        }
        return statements.getFirst();
    }

    /**
     * Returns the distinct numbers of the placeholders in a SQL string, such as {@code {0}} and {@code {1}}, in
     * ascending order.
     */
    public static List<Integer> placeholders(String text) {
        return PLACEHOLDER
                .matcher(SqlTokens.masked(text))
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Replaces each placeholder with SQL text, which is inserted without escaping.
     *
     * @param sql returns the replacement for a placeholder number
     */
    public static String replace(String text, IntFunction<String> sql) {
        StringBuilder filled = new StringBuilder();
        int start = 0;
        for (Matcher found = PLACEHOLDER.matcher(SqlTokens.masked(text)); found.find(); start = found.end()) {
            filled.append(text, start, found.start()).append(sql.apply(Integer.parseInt(found.group(1))));
        }
        return filled.append(text, start, text.length()).toString();
    }

    /** As {@link #replace}; each placeholder must have its argument, and each argument its placeholder. */
    public static String fill(String text, List<String> arguments) {
        BitSet used = new BitSet();
        String filled = replace(text, index -> {
            if (index >= arguments.size()) {
                throw new TableException("{" + index + "} has no argument: there are " + arguments.size()
                        + ", counted from {0}, for: " + text);
            }
            used.set(index);
            return arguments.get(index);
        });
        if (used.cardinality() < arguments.size()) {
            throw new TableException("an argument is not used; write {" + used.nextClearBit(0)
                    + "} without quotes around it, in: " + text);
        }
        return filled;
    }

    /** False only if the text cannot mean a table of this name, with whichever quotes. */
    public static boolean mayName(String text, String name) {
        return !name.matches("\\w+")
                || Pattern.compile("(?i)(?<!\\w)" + name + "(?!\\w)")
                        .matcher(text)
                        .find();
    }
}
