package io.akkord.stream.file;

import io.akkord.storage.internal.StorageAccess;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the names of files tell about their rotation and their age. */
final class FileNames {

    private static final Pattern GENERATION = Pattern.compile("\\.(\\d{1,3})(?=(\\.log)?$)");
    private static final Pattern DATE =
            Pattern.compile("(?<!\\p{XDigit})((?:19|20)\\d\\d)[-_./]?(0[1-9]|1[0-2])[-_./]?([0-3]\\d)");
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final Pattern NO_LETTERS = Pattern.compile("\\P{L}+");
    private static final String UNDATED = "~";

    /** Files that were modified within this time were probably copied together, so that their times mean nothing. */
    private static final Duration TOGETHER = Duration.ofMinutes(1);

    private static final Comparator<Key> BY_NAME = Comparator.comparing(Key::date)
            .thenComparing(Key::padded)
            .thenComparing(Key::generation, Comparator.reverseOrder())
            .thenComparing(key -> key.file().name());

    /** @param family is equal for names that differ only in their numbers */
    private record Key(LogFile file, String family, String date, String padded, int generation) {
        static Key of(LogFile file) {
            Matcher suffix = GENERATION.matcher(StorageAccess.INSTANCE.withoutEnding(file.name()));
            int generation =
                    suffix.find() && !DATE.matcher(file.name()).find() ? Integer.parseInt(suffix.group(1)) : -1;
            String name = generation < 0 ? StorageAccess.INSTANCE.withoutEnding(file.name()) : suffix.replaceFirst("");
            Matcher date = DATE.matcher(name);
            return new Key(
                    file,
                    NO_LETTERS.matcher(name).replaceAll(""),
                    date.find() ? date.group(1) + date.group(2) + date.group(3) : UNDATED,
                    NUMBER.matcher(name)
                            .replaceAll(n ->
                                    "0".repeat(Math.max(0, 20 - n.group().length())) + n.group()),
                    generation);
        }
    }

    private FileNames() {}

    /** Sorts by modification time. The files of a family then swap places by name, if they are dated or were copied together. */
    static List<LogFile> oldestFirst(Collection<LogFile> files) {
        List<Key> byTime = files.stream()
                .map(Key::of)
                .sorted(Comparator.comparing((Key key) -> key.file().modified()).thenComparing(BY_NAME))
                .toList();
        Map<String, Iterator<Key>> families = new HashMap<>();
        byTime.stream().collect(Collectors.groupingBy(Key::family)).forEach((family, keys) -> {
            Instant newest = keys.getLast().file().modified();
            if (keys.getFirst().file().modified().plus(TOGETHER).isAfter(newest)
                    || keys.stream().filter(key -> key.date().equals(UNDATED)).count() <= 1) {
                keys.sort(BY_NAME);
            }
            families.put(family, keys.iterator());
        });
        return byTime.stream()
                .map(key -> Objects.requireNonNull(families.get(key.family()))
                        .next()
                        .file())
                .toList();
    }

    /** Returns the names that a rotation may have extended to this one: {@code a.log.1} and {@code a.log} for {@code a.log.1.gz}. */
    static List<String> beforeSuffix(String name) {
        List<String> names = new ArrayList<>();
        for (int at = name.length() - 1; at > name.lastIndexOf('/'); at--) {
            if (name.charAt(at) == '.' || name.charAt(at) == '-') {
                names.add(name.substring(0, at));
            }
        }
        return names;
    }

    /** Also covers a rotation that keeps the ending, as from {@code a.log} to {@code a.1.log}. */
    static List<String> beforeRotation(String name) {
        String plain = StorageAccess.INSTANCE.withoutEnding(name);
        String ending = plain.substring(Math.max(0, plain.lastIndexOf('.')));
        List<String> names = beforeSuffix(name);
        beforeSuffix(name).forEach(stem -> names.add(stem + ending));
        return names;
    }
}
