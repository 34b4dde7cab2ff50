package io.akkord.table.internal.source.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.table.schema.Column;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Records the types of partition keys in the name of each part, as in {@code part-000000-0.k3fa1-VARCHAR-DATE.parquet}. The four
 * digits are a hash of the keys' names, so a file that is moved below other keys loses its record.
 *
 * <p>A name works for every format, costs no request, is committed with its file, and means nothing to other programs. A file of
 * metadata would make Polars refuse the folder.
 */
public final class RecordedKeyTypes {
    /** A name may have 255 bytes, and it also holds the part's number, a bucket's tag and the ending. */
    private static final int MOST_CHARACTERS = 190;

    private static final Pattern RECORD =
            Pattern.compile("part-[^.]*\\.k(\\p{XDigit}{4})-((?:[A-Za-z0-9-]|_\\p{XDigit}{2})++)\\..*");

    private RecordedKeyTypes() {}

    /** Returns what stands before the ending of a part, or the empty text if the types are too long for a name. */
    public static String infix(List<Column> keys) {
        String types = keys.stream()
                .map(key -> encoded(KeyType.asSql(key.type()).orElse(KeyType.TEXT)))
                .collect(Collectors.joining("-"));
        return types.length() > MOST_CHARACTERS
                ? ""
                : ".k" + hash(keys.stream().map(Column::name).toList()) + "-" + types;
    }

    /** @param keys of all folders above the file, from the outermost on */
    static Map<String, String> of(String fileName, List<String> keys) {
        Matcher record = RECORD.matcher(fileName);
        if (!record.matches()) {
            return Map.of();
        }
        String[] types = record.group(2).split("-");
        List<String> own = keys.subList(Math.max(0, keys.size() - types.length), keys.size());
        Map<String, String> byKey = new HashMap<>();
        for (int i = 0; i < own.size() && hash(own).equals(record.group(1)); i++) {
            String key = own.get(i);
            KeyType.asSql(URLDecoder.decode(types[i].replace('_', '%'), UTF_8)).ifPresent(type -> byKey.put(key, type));
        }
        return byKey;
    }

    private static String encoded(String type) {
        StringBuilder encoded = new StringBuilder();
        for (byte next :
                type.replaceFirst("^(TIME|TIMESTAMP) WITH TIME ZONE$", "$1TZ").getBytes(UTF_8)) {
            encoded.append(
                    next > 0 && Character.isLetterOrDigit(next)
                            ? Character.toString(next)
                            : "_" + HexFormat.of().toHexDigits(next));
        }
        return encoded.toString();
    }

    private static String hash(List<String> keys) {
        return HexFormat.of().toHexDigits((short) keys.hashCode());
    }
}
