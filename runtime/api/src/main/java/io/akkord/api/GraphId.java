package io.akkord.api;

import io.akkord.api.internal.UnicodeText;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Identifies a graph, which is the unit of journaling, cancellation and recovery. Ids are compared exactly. Use
 * {@link #of} to convert an arbitrary name into an id. Sessions add a leading {@code ~} to the ids of graphs with
 * {@link Durability#NONE}.
 *
 * @param value the id, which has 1 to 120 bytes in UTF-8 and no spaces or control characters
 */
public record GraphId(String value) implements Comparable<GraphId> {

    private static final int MOST_BYTES = 120;
    private static final int HASH_BYTES = 16;

    /** So much of a name stands before the hash in its id. */
    static final int KEPT_BYTES = MOST_BYTES - 1 - 2 * HASH_BYTES;

    private static final Pattern HASH = Pattern.compile("#[0-9a-f]{" + 2 * HASH_BYTES + "}");
    private static final HexFormat PERCENT = HexFormat.of().withPrefix("%").withUpperCase();
    private static final int LONGEST_PLAIN = 100;
    private static final String ESCAPED = "_";
    private static final String BASE64 = "_-";
    private static final int LONGEST_ESCAPED = 180;

    /**
     * Creates an id from a string that is already a valid id.
     *
     * @throws IllegalArgumentException if the string is not a valid id
     */
    public GraphId {
        String name = withoutMark(value);
        int bytes = UnicodeText.toUtf8("the graph's name", name).length;
        if (bytes == 0 || bytes > MOST_BYTES) {
            throw new IllegalArgumentException("the graph's id has " + bytes + " bytes in UTF-8; use 1 to " + MOST_BYTES
                    + (bytes == 0 ? "" : ", or GraphId.of for a longer name"));
        }
        for (int i = 0; i < name.length(); i++) {
            if (isBlank(name.charAt(i))) {
                throw new IllegalArgumentException("the graph's id has a space or a control character at index " + i
                        + "; GraphId.of returns the id for such a name");
            }
        }
    }

    /**
     * Returns the id of the graph with the given name. Every method that accepts a graph name applies this conversion,
     * and also accepts the resulting id.
     *
     * <p>A name that is a valid id is used unchanged. In any other name, spaces and control characters are escaped as
     * in a URL. The id then consists of the first 87 bytes, a {@code #}, and a hash of the full name.
     *
     * @throws IllegalArgumentException if the name is empty or contains an unpaired surrogate
     */
    public static GraphId of(String name) {
        String text = withoutMark(name);
        byte[] bytes = UnicodeText.toUtf8("the graph's name", text);
        if (bytes.length <= MOST_BYTES && text.chars().noneMatch(GraphId::isBlank)) {
            return new GraphId(name);
        }
        String hash = "#" + HexFormat.of().formatHex(sha256(bytes), 0, HASH_BYTES);
        return new GraphId((name.startsWith("~") ? "~" : "") + escapeBlanks(text, KEPT_BYTES) + hash);
    }

    /** The longest start of the text that has at most so many bytes after its spaces and control characters are escaped. */
    static String escapeBlanks(String text, int mostBytes) {
        StringBuilder escaped = new StringBuilder();
        int bytes = 0;
        for (int codePoint : text.codePoints().toArray()) {
            String character = Character.toString(codePoint);
            if (isBlank(codePoint)) {
                character = PERCENT.formatHex(character.getBytes(StandardCharsets.UTF_8));
            }
            bytes += character.getBytes(StandardCharsets.UTF_8).length;
            if (bytes > mostBytes) {
                break;
            }
            escaped.append(character);
        }
        return escaped.toString();
    }

    /** Whether this id is that text followed by a hash, as {@link #of} forms it. */
    boolean hasHashAfter(String text) {
        return value.startsWith(text)
                && HASH.matcher(value.substring(text.length())).matches();
    }

    private static boolean isBlank(int codePoint) {
        boolean isVisibleAscii = codePoint > ' ' && codePoint <= '~';
        return !isVisibleAscii && (Character.isISOControl(codePoint) || Character.isSpaceChar(codePoint));
    }

    private static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    private static String withoutMark(String value) {
        return value.startsWith("~") ? value.substring(1) : value;
    }

    /**
     * Converts a {@link #key} back into an id.
     *
     * @throws IllegalArgumentException if the string is not the key of any id
     */
    static GraphId ofKey(String key) {
        GraphId id = new GraphId((key.startsWith("~") ? "~" : "") + decode(withoutMark(key)));
        if (!id.key().equals(key)) {
            throw new IllegalArgumentException("\"" + key + "\" is not the key of a graph");
        }
        return id;
    }

    /**
     * Returns a unique encoding of this id for file names and URLs, using only ASCII letters, digits and
     * {@code . _ - ~}. An id of at most 100 ASCII letters, digits, dots, dashes and underscores is returned unchanged
     * if it starts with a letter or digit.
     */
    public String key() {
        return isTransient() ? "~" + encode(withoutMark(value)) : encode(value);
    }

    /** Returns whether this id belongs to a graph that has no journal. */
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
        if (isPlain(name)) {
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

    private static boolean isPlain(String name) {
        for (int i = 0; i < name.length(); i++) {
            char each = name.charAt(i);
            if (!(each < 0x80 && Character.isLetterOrDigit(each)) && (i == 0 || "._-".indexOf(each) < 0)) {
                return false;
            }
        }
        return name.length() <= LONGEST_PLAIN;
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
