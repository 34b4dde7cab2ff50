package io.akkord.table.internal.source.sql;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.schema.TableException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The text of a query, in which tables are replaced. The parser's tree says where one begins, but its length includes the alias. */
final class SqlText {
    private static final Pattern TOKEN = Pattern.compile(
            "--[^\r\n]*+|/\\*.*?\\*/|[eE]'(?:[^'\\\\]++|\\\\.|'')*+'|(?:'[^']*+')++|(?:\"[^\"]*+\")++"
                    + "|(\\$(?!\\d)\\w*+\\$).*?\\1|\\w[\\w$]*+|\\S",
            Pattern.DOTALL | Pattern.UNICODE_CHARACTER_CLASS);

    /** From one character up to another. */
    record Span(int from, int to) {}

    private final String sql;
    private final List<MatchResult> tokens;
    private final Map<Span, String> replacements =
            new TreeMap<>(Comparator.comparingInt(Span::from).reversed());

    /** The parser makes plain spaces of all others, which moves what follows; so that is done here first. */
    SqlText(String written) {
        List<MatchResult> all = TOKEN.matcher(written)
                .results()
                .filter(token ->
                        !token.group().startsWith("--") && !token.group().startsWith("/*"))
                .toList();
        int count = all.size();
        while (count > 0 && all.get(count - 1).group().equals(";")) {
            count--;
        }
        tokens = all.subList(0, count);
        StringBuilder plain = new StringBuilder();
        for (MatchResult token : tokens) {
            plain.append(written.substring(plain.length(), token.start()).replaceAll("\\p{Zs}", " "))
                    .append(token.group());
        }
        sql = plain.toString();
    }

    /**
     * A name of one or more parts, with its arguments if it is called.
     *
     * @param location in bytes of UTF-8, at or before the name
     */
    Span find(int location, List<String> parts, boolean isCalled) {
        int start = new String(sql.getBytes(StandardCharsets.UTF_8), 0, location, StandardCharsets.UTF_8).length();
        String name = parts.getFirst();
        for (int i = 0; i < tokens.size(); i++) {
            if (tokens.get(i).start() >= start
                    && Stream.of(name, Sql.text(name), Sql.name(name))
                            .anyMatch(tokens.get(i).group()::equalsIgnoreCase)) {
                int last = i + 2 * (parts.size() - 1);
                return new Span(
                        tokens.get(i).start(),
                        tokens.get(isCalled ? closing(last + 1) : last).end());
            }
        }
        throw new TableException("Write " + Sql.text(String.join(".", parts)) + " in plain single quotes");
    }

    /** Whether a name is written in single quotes. */
    boolean isText(int location, String name) {
        return sql.contains(Sql.text(name)) && sql.charAt(find(location, List.of(name), false).from) == '\'';
    }

    boolean hasWord(String word) {
        return tokens.stream().anyMatch(token -> token.group().equalsIgnoreCase(word));
    }

    void replace(Span span, String replacement) {
        replacements.put(span, replacement);
    }

    /** With the replacements, and without a semicolon at its end. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(sql);
        replacements.forEach((span, replacement) -> text.replace(span.from, span.to, replacement));
        return text.toString();
    }

    private int closing(int opening) {
        int at = opening;
        for (int depth = 1; depth > 0; ) {
            String token = tokens.get(++at).group();
            depth += (token.equals("(") ? 1 : 0) - (token.equals(")") ? 1 : 0);
        }
        return at;
    }
}
