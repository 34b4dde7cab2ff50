package io.akkord.image;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Files that were left out, in a few words however many there are. */
final class LeftOut {

    private static final System.Logger LOG = System.getLogger(Images.class.getName());

    private LeftOut() {}

    /** Says what is not taken of the files that a text names. */
    static void say(String text, List<String> files) {
        if (!files.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "skipped files in {0} whose names do not indicate a supported image format: {1}",
                    text,
                    kinds(files));
        }
    }

    /** How many there are of each ending. */
    static String kinds(List<String> files) {
        Map<String, Long> counts =
                files.stream().collect(Collectors.groupingBy(LeftOut::kind, TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(kind -> kind.getValue() + " " + kind.getKey())
                .collect(Collectors.joining(", "));
    }

    private static String kind(String file) {
        String name = file.substring(file.lastIndexOf('/') + 1);
        if (name.startsWith("._")) {
            return "._* (attributes that macOS keeps)";
        }
        int dot = name.lastIndexOf('.');
        return dot < 0 ? "without an extension" : name.substring(dot).toLowerCase(Locale.ROOT);
    }
}
