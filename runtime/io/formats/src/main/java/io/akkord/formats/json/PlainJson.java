package io.akkord.formats.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;

/**
 * Scans the plain subset of JSON: ASCII strings without escapes, short numbers without exponents, and the three literals. It reports
 * no errors. Anything else, valid or not, is {@link Token#OTHER}, and is left to Jackson.
 */
final class PlainJson {
    enum Token {
        STRING,
        WHOLE,
        FRACTION,
        TRUE,
        FALSE,
        NULL,
        OTHER
    }

    /** A long holds any number of this many digits. */
    private static final int MAX_DIGITS = 18;

    private final byte[] json;
    private int position;
    private int from;
    private int to;
    private long whole;

    PlainJson(byte[] json) {
        this.json = json;
    }

    /** Skips spaces, and then this character if it is next. */
    boolean skip(char expected) {
        skipSpaces();
        return take(expected);
    }

    boolean isAtEnd() {
        skipSpaces();
        return position == json.length;
    }

    Token next() {
        skipSpaces();
        return switch (peek()) {
            case '"' -> string();
            case 't' -> literal("true", Token.TRUE);
            case 'f' -> literal("false", Token.FALSE);
            case 'n' -> literal("null", Token.NULL);
            default -> number();
        };
    }

    /** The content of the last string or number. */
    String text() {
        return new String(json, from, to - from, ISO_8859_1);
    }

    boolean hasText(byte[] expected) {
        return Arrays.equals(json, from, to, expected, 0, expected.length);
    }

    long whole() {
        return whole;
    }

    private Token string() {
        int end = position + 1;
        while (end < json.length && json[end] >= ' ' && json[end] != '"' && json[end] != '\\') {
            end++;
        }
        from = position + 1;
        to = end;
        position = end;
        return take('"') ? Token.STRING : Token.OTHER;
    }

    private Token literal(String word, Token token) {
        for (int i = 0; i < word.length(); i++) {
            if (!take(word.charAt(i))) {
                return Token.OTHER;
            }
        }
        return token;
    }

    private Token number() {
        from = position;
        boolean isNegative = take('-');
        long magnitude = take('0') ? 0 : digits();
        boolean isFraction = take('.');
        if (magnitude < 0 || (isFraction ? digits() < 0 : isNegative && magnitude == 0)) {
            return Token.OTHER;
        }
        to = position;
        whole = isNegative ? -magnitude : magnitude;
        return isFraction ? Token.FRACTION : Token.WHOLE;
    }

    /** Returns -1 if there is no digit, or if there are too many. */
    private long digits() {
        int start = position;
        long value = 0;
        while (peek() >= '0' && peek() <= '9') {
            value = 10 * value + json[position++] - '0';
        }
        return position == start || position - start > MAX_DIGITS ? -1 : value;
    }

    private void skipSpaces() {
        while (peek() == ' ') {
            position++;
        }
    }

    private boolean take(char expected) {
        boolean isNext = peek() == expected;
        position += isNext ? 1 : 0;
        return isNext;
    }

    private int peek() {
        return position < json.length ? json[position] : -1;
    }
}
