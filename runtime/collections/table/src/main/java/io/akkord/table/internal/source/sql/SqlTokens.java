package io.akkord.table.internal.source.sql;

import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The words, quoted texts and signs of SQL, for clients, which have no parser. Tokens are addressed by their index. */
public final class SqlTokens {
    private static final Pattern TOKEN = Pattern.compile("'++|\\w[\\w$]*+|\\S", Pattern.UNICODE_CHARACTER_CLASS);
    private static final Pattern COMMENT_MARK = Pattern.compile("/\\*|\\*/");
    private static final Pattern OPAQUE = Pattern.compile(
            "--[^\\n\\r]*+|/\\*|(?<![\\w$])[eE]'(?:[^'\\\\]++|\\\\.|'')*+'?|'[^']*+'?|\"[^\"]*+\"?"
                    + "|(?<![\\w$])(\\$(?:[\\P{ASCII}a-zA-Z_][\\P{ASCII}\\w]*+)?\\$).*?(?:\\1|\\z)",
            Pattern.DOTALL);

    private final String sql;
    private final List<MatchResult> tokens;

    public SqlTokens(String sql) {
        this.sql = sql;
        this.tokens = TOKEN.matcher(masked(sql)).results().toList();
    }

    public int size() {
        return tokens.size();
    }

    /** Whether there is a token at the index, and it is one of these keywords or signs. */
    public boolean is(int index, String... words) {
        return index >= 0
                && index < size()
                && Stream.of(words).anyMatch(tokens.get(index).group()::equalsIgnoreCase);
    }

    /** Returns the text of a range of tokens, with the comments between them. */
    public String text(int from, int to) {
        return from >= to
                ? ""
                : sql.substring(tokens.get(from).start(), tokens.get(to - 1).end());
    }

    /** Returns a token without its quotes. */
    public String name(int index) {
        return unquoted(text(index, index + 1));
    }

    public static String unquoted(String word) {
        String quote = word.substring(0, 1);
        return "\"'".contains(quote) && word.length() > 1
                ? word.substring(1, word.length() - 1).replace(quote + quote, quote)
                : word;
    }

    /** Returns the index after a token, or after the whole group if the token opens a bracket. */
    public int after(int index) {
        int at = index;
        int depth = 0;
        do {
            depth += is(at, "(", "[", "{") ? 1 : is(at, ")", "]", "}") ? -1 : 0;
            at++;
        } while (depth > 0 && at < size());
        return Math.min(at, size());
    }

    /** Returns the index of the next of these words outside of brackets, or else the end of the enclosing group. */
    public int find(int from, String... words) {
        int at = from;
        while (at < size() && !is(at, ")") && (!is(at, words) || is(at - 1, "."))) {
            at = after(at);
        }
        return Math.min(at, size());
    }

    /** False only if the text cannot call a function of this name. */
    public boolean mayCall(String function) {
        return IntStream.range(0, size()).anyMatch(at -> is(at + 1, "(") && name(at).equalsIgnoreCase(function));
    }

    /** False only if the text cannot refer to a table or a column of this name. */
    public boolean mayRead(String name) {
        return name.contains(".") || IntStream.range(0, size()).anyMatch(at -> name(at).equalsIgnoreCase(name));
    }

    /** Returns a text with blanks in the place of its comments. */
    public static String withoutComments(String text) {
        char[] code = masked(text).toCharArray();
        for (int i = 0; i < code.length; i++) {
            code[i] = code[i] == ' ' ? ' ' : text.charAt(i);
        }
        return new String(code);
    }

    /** A text of the same length, in which comments are blanks, and what is quoted or never closed is quotes. */
    public static String masked(String text) {
        char[] masked = text.toCharArray();
        Matcher found = OPAQUE.matcher(text);
        int end = 0;
        while (found.find(end)) {
            boolean isBlock = text.startsWith("/*", found.start());
            int closed = isBlock ? endOfComment(text, found.start()) : found.end();
            boolean isComment = closed >= 0 && (isBlock || text.startsWith("--", found.start()));
            end = closed < 0 ? text.length() : closed;
            Arrays.fill(masked, found.start(), end, isComment ? ' ' : '\'');
        }
        return new String(masked);
    }

    /** Comments nest; -1 if this one does not end. */
    private static int endOfComment(String text, int begin) {
        Matcher mark = COMMENT_MARK.matcher(text).region(begin, text.length());
        int depth = 0;
        while (mark.find()) {
            depth += mark.group().equals("/*") ? 1 : -1;
            if (depth == 0) {
                return mark.end();
            }
        }
        return -1;
    }
}
