package io.akkord.table.internal.delta.files;

import io.akkord.api.internal.Surroundings;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Names the data files that Akkord writes. A name holds the time at which its write began, so that a vacuum can tell its age. */
public final class DataFileNames {
    private static final Pattern OWN =
            Pattern.compile("part-\\d{5,}-akkord-(\\d{1,18})-[-\\p{XDigit}]{36}\\.snappy\\.parquet");
    private static final Pattern UNSAFE = Pattern.compile("[^-\\w.]|^[._]|\\.$");
    private static final HexFormat PERCENT = HexFormat.of().withPrefix("%").withUpperCase();
    private static final int LONGEST = 120;

    private DataFileNames() {}

    public static String newName(long startOfWrite, int partition) {
        return String.format(
                Locale.ROOT, "part-%05d-akkord-%d-%s.snappy.parquet", partition, startOfWrite, Surroundings.uniqueId());
    }

    /** Returns nothing for a file of another program. */
    public static Optional<Long> startOfWrite(String name) {
        Matcher parts = OWN.matcher(name);
        return parts.matches() ? Optional.of(Long.valueOf(parts.group(1))) : Optional.empty();
    }

    /** Returns the directories for a partition, each with a slash. They only help people, because readers take the values from the log. */
    public static String folders(Map<String, String> values) {
        return values.entrySet().stream()
                .map(key -> escaped(key.getKey()) + "="
                        + (key.getValue().isEmpty() ? "__HIVE_DEFAULT_PARTITION__" : escaped(key.getValue())) + "/")
                .collect(Collectors.joining());
    }

    private static String escaped(String text) {
        String whole = UNSAFE.matcher(text)
                .replaceAll(found -> PERCENT.formatHex(found.group().getBytes(StandardCharsets.UTF_8)));
        return whole.length() <= LONGEST ? whole : whole.substring(0, LONGEST).replaceFirst("%.?$", "") + "-";
    }
}
