package io.akkord.api;

import io.akkord.api.internal.UnicodeText;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The name of a graph: its unit of journal, cancel and recovery. It is any text without spaces and control characters,
 * of at most 120 bytes in UTF-8. Names are compared exactly. A leading {@code ~} marks a graph of durability {@link
 * Durability#NONE}; sessions add it themselves.
 */
public record GraphId(String value) implements Comparable<GraphId> {

    private static final int MOST_BYTES = 120;
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");
    private static final String ESCAPED = "_";
    private static final String BASE64 = "_-";
    private static final int LONGEST_ESCAPED = 180;

    public GraphId {
        String name = withoutMark(value);
        int bytes = UnicodeText.toUtf8("the graph's name", name).length;
        if (bytes == 0 || bytes > MOST_BYTES) {
            throw new IllegalArgumentException("the graph's name has " + bytes + " bytes in UTF-8; use 1 to "
                    + MOST_BYTES + ", for example a hash of a longer text");
        }
        for (int i = 0; i < name.length(); i++) {
            if (Character.isISOControl(name.charAt(i)) || Character.isSpaceChar(name.charAt(i))) {
                throw new IllegalArgumentException(
                        "the graph's name has a space or a control character at index " + i + "; leave it out");
            }
        }
    }

    private static String withoutMark(String value) {
        return value.startsWith("~") ? value.substring(1) : value;
    }

    /**
     * For runtimes: the id that has this {@link #key}.
     *
     * @throws IllegalArgumentException if no id has it
     */
    public static GraphId ofKey(String key) {
        GraphId id = new GraphId((key.startsWith("~") ? "~" : "") + decode(withoutMark(key)));
        if (!id.key().equals(key)) {
            throw new IllegalArgumentException("\"" + key + "\" is not the key of a graph");
        }
        return id;
    }

    /**
     * The name as one word of ASCII letters, digits and {@code . _ - ~} that no other name has, for the names of files
     * and for URLs. A name of at most 100 letters, digits, dots, dashes and underscores that begins with a letter or
     * digit is its own key.
     */
    public String key() {
        return (isTransient() ? "~" : "") + encode(withoutMark(value));
    }

    /** Whether the graph has no journal. */
    public boolean isTransient() {
        return value.startsWith("~");
    }

    @Override
    public int compareTo(GraphId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }

    /** Escapes bytes as {@code _3A}, which stays readable. Base64 is used where that would be too long for a file's name. */
    private static String encode(String name) {
        if (PLAIN.matcher(name).matches()) {
            return name;
        }
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        StringBuilder key = new StringBuilder(ESCAPED);
        for (int i = 0; i < bytes.length; i++) {
            boolean isInnerPunctuation = (bytes[i] == '-' || bytes[i] == '.') && i > 0 && i < bytes.length - 1;
            if (isInnerPunctuation || (bytes[i] > 0 && Character.isLetterOrDigit(bytes[i]))) {
                key.append((char) bytes[i]);
            } else {
                key.append('_').append(HexFormat.of().withUpperCase().toHexDigits(bytes[i]));
            }
        }
        return key.length() <= LONGEST_ESCAPED
                ? key.toString()
                : BASE64 + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static String decode(String key) {
        if (key.startsWith(BASE64)) {
            return new String(Base64.getUrlDecoder().decode(key.substring(BASE64.length())), StandardCharsets.UTF_8);
        }
        return key.startsWith(ESCAPED)
                ? URLDecoder.decode(key.substring(ESCAPED.length()).replace('_', '%'), StandardCharsets.UTF_8)
                : key;
    }
}
