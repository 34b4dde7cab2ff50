package io.akkord.api.internal;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.IntFunction;

/**
 * Handles lone surrogates, the halves of UTF-16 surrogate pairs. A Java string can contain one, but UTF-8 cannot encode it:
 * the JDK silently writes a question mark, and Jackson's CBOR generator throws. Names are therefore checked, diagnostic
 * text is repaired, and truncation never splits a pair. All lengths are counted in chars.
 */
public final class UnicodeText {

    private static final String REPLACEMENT_CHARACTER = "\uFFFD";
    private static final int LONGEST_QUOTE = 100;

    private UnicodeText() {}

    /** Returns whether the text has no lone surrogate. */
    public static boolean isWellFormed(String text) {
        return nextLoneSurrogate(text, 0) < 0;
    }

    /**
     * Returns the text if it has no lone surrogate.
     *
     * @param what the subject of the error message, such as "the key"
     * @throws IllegalArgumentException if it has one
     */
    public static String requireWellFormed(String what, String text) {
        if (!isWellFormed(text)) {
            throw new IllegalArgumentException(describeLoneSurrogate(what, text));
        }
        return text;
    }

    /** Returns the error message for a text that is not well formed. The message itself is well formed. */
    public static String describeLoneSurrogate(String what, String text) {
        return what + " \"" + escapeLoneSurrogates(abbreviate(text, LONGEST_QUOTE, "..."))
                + "\" has half of a surrogate pair at index " + nextLoneSurrogate(text, 0)
                + "; split strings only between code points";
    }

    /** Encodes the text as UTF-8 after checking it as {@link #requireWellFormed} does. */
    public static byte[] toUtf8(String what, String text) {
        return requireWellFormed(what, text).getBytes(StandardCharsets.UTF_8);
    }

    /** Replaces each lone surrogate with U+FFFD. This loses information, so it is for diagnostic text only. */
    public static String replaceLoneSurrogates(String text) {
        return replace(text, surrogate -> REPLACEMENT_CHARACTER);
    }

    /** Writes each lone surrogate as a Unicode escape. Applied to a JSON document, this preserves its meaning exactly. */
    public static String escapeLoneSurrogates(String text) {
        return replace(text, surrogate -> "\\u" + HexFormat.of().toHexDigits((char) surrogate));
    }

    /** Returns the longest prefix of at most {@code limit} chars that does not end inside a surrogate pair. */
    public static String truncate(String text, int limit) {
        if (text.length() <= limit) {
            return text;
        }
        boolean splitsPair = limit > 0 && Character.isSurrogatePair(text.charAt(limit - 1), text.charAt(limit));
        return text.substring(0, splitsPair ? limit - 1 : limit);
    }

    /** Returns the text if it has at most {@code limit} chars, and otherwise as much of it as fits before the ellipsis. */
    public static String abbreviate(String text, int limit, String ellipsis) {
        return text.length() <= limit ? text : truncate(text, Math.max(0, limit - ellipsis.length())) + ellipsis;
    }

    private static String replace(String text, IntFunction<String> replacement) {
        int at = nextLoneSurrogate(text, 0);
        if (at < 0) {
            return text;
        }
        StringBuilder result = new StringBuilder(text.length());
        int from = 0;
        while (at >= 0) {
            result.append(text, from, at).append(replacement.apply(text.charAt(at)));
            from = at + 1;
            at = nextLoneSurrogate(text, from);
        }
        return result.append(text, from, text.length()).toString();
    }

    private static int nextLoneSurrogate(String text, int from) {
        for (int at = from; at < text.length(); at++) {
            if (Character.isSurrogate(text.charAt(at)) && !isInPair(text, at)) {
                return at;
            }
        }
        return -1;
    }

    private static boolean isInPair(String text, int at) {
        return Character.isHighSurrogate(text.charAt(at))
                ? at + 1 < text.length() && Character.isLowSurrogate(text.charAt(at + 1))
                : at > 0 && Character.isHighSurrogate(text.charAt(at - 1));
    }
}
