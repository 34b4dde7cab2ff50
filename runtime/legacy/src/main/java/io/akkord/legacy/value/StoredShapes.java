package io.akkord.legacy.value;

import io.akkord.legacy.Release;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The shapes in which earlier releases stored one record, from a line of {@code records.txt}.
 *
 * @param lengths for each shape, how many of the members it has; the shortest comes first
 * @param ofLatest the members that only the graphs of release 0.4 have
 */
record StoredShapes(List<String> members, SequencedMap<Integer, Integer> lengths, Set<String> ofLatest) {

    private static final String OF_LATEST = "@0.4";

    /** Most graphs need only a few lines, so each is parsed when it is asked for. */
    private static final Map<String, String> LINES = readLines();

    private static final Map<String, StoredShapes> PARSED = new ConcurrentHashMap<>();

    static Optional<StoredShapes> of(String className) {
        return Optional.ofNullable(LINES.get(className))
                .map(line -> PARSED.computeIfAbsent(className, _ -> parse(line)));
    }

    private static Map<String, String> readLines() {
        try (InputStream in = Objects.requireNonNull(Release.class.getResourceAsStream("records.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" ", 2))
                    .collect(Collectors.toUnmodifiableMap(words -> words[0], words -> words[1]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static StoredShapes parse(String line) {
        List<String> members = new ArrayList<>();
        SequencedMap<Integer, Integer> lengths = new LinkedHashMap<>();
        Set<String> ofLatest = new HashSet<>();
        for (String word : line.split(" ")) {
            if (word.startsWith("#")) {
                lengths.put(HexFormat.fromHexDigits(word, 1, word.length()), members.size());
                continue;
            }
            members.add(word.replace(OF_LATEST, ""));
            if (word.endsWith(OF_LATEST)) {
                ofLatest.add(members.getLast());
            }
        }
        return new StoredShapes(List.copyOf(members), lengths, ofLatest);
    }

    boolean isOnly(int shape) {
        return lengths.size() == 1 && lengths.containsKey(shape);
    }

    /** Reads the members of a shape. The others, which are all optional, are empty. */
    Optional<OldRecord> read(String className, int shape, Supplier<@Nullable Object> next) {
        return Optional.ofNullable(lengths.get(shape)).map(length -> {
            Map<String, @Nullable Object> values = new LinkedHashMap<>();
            for (String member : members) {
                values.put(member, values.size() < length ? next.get() : Optional.empty());
            }
            return new OldRecord(className, values);
        });
    }

    /** Returns the shape with which a release wrote these members, and their number. */
    Map.Entry<Integer, Integer> shapeOf(OldRecord record, Release release) {
        int length = members.size();
        while (length > lengths.firstEntry().getValue()
                && (Optional.empty().equals(record.members().get(members.get(length - 1)))
                        || (ofLatest.contains(members.get(length - 1)) && !release.isAtLeast(Release.V0_4)))) {
            length--;
        }
        int written = length;
        return lengths.entrySet().stream()
                .filter(shape -> shape.getValue() == written)
                .findFirst()
                .orElseThrow();
    }
}
