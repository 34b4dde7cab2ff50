package io.akkord.formats.time;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Locale;

/** Walks through the bytes of a cell, and remembers whether all was as required. */
final class Cursor {
    private final byte[] text;
    private final int end;
    private int at;
    private boolean hasFailed;

    Cursor(byte[] text, int from, int to) {
        this.text = text;
        this.at = from;
        this.end = to;
    }

    /** The next byte, which stays the next; 0 at the end. */
    int peek() {
        return at < end ? text[at] : 0;
    }

    boolean take(int expected) {
        boolean isThere = at < end && text[at] == expected;
        at += isThere ? 1 : 0;
        return isThere;
    }

    boolean takeAny(String characters) {
        boolean isThere = characters.indexOf(peek()) >= 0;
        at += isThere ? 1 : 0;
        return isThere;
    }

    /** Passes up to two of these characters. */
    void pass(String characters) {
        if (takeAny(characters)) {
            takeAny(characters);
        }
    }

    int digitsAhead() {
        int i = at;
        while (i < end && isDigit(text[i])) {
            i++;
        }
        return i - at;
    }

    int number(int minDigits, int maxDigits) {
        int start = at;
        int value = 0;
        while (at - start < maxDigits && isDigit(peek())) {
            value = 10 * value + text[at++] - '0';
        }
        require(at - start >= minDigits);
        return value;
    }

    /** The letters that follow, in lower case. */
    String word() {
        int start = at;
        while (peek() < 0 || Character.isLetter(peek())) {
            at++;
        }
        return at == start ? "" : new String(text, start, at - start, UTF_8).toLowerCase(Locale.ROOT);
    }

    /** Whether this holds, and all before did. */
    boolean require(boolean holds) {
        hasFailed |= !holds;
        return !hasFailed;
    }

    boolean isAtEnd() {
        return at == end;
    }

    static boolean isDigit(int character) {
        return character >= '0' && character <= '9';
    }
}
