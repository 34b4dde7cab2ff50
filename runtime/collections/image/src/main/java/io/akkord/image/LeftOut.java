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

    /** Logs a warning about the files and directories that a search has not taken. */
    static void say(String text, List<String> files) {
        if (!files.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "not read as images in {0}: {1}, such as {2}",
                    FileNames.bare(text),
                    kinds(files),
                    files.getFirst());
        }
    }

    static boolean isHeif(String file) {
        return file.matches("(?is).*\\.(heic|heif|hif|avif)");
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
        if (name.isEmpty()) {
            return "subdirectories (to search them, use a glob with ** or Images.in(session).read)";
        }
        if (name.startsWith("._")) {
            return "._* (attributes that macOS keeps)";
        }
        int dot = name.lastIndexOf('.');
        String ending = dot < 0 ? "without an extension" : name.substring(dot).toLowerCase(Locale.ROOT);

        return ImagePaths.isImage(name) || isHeif(name) ? ending + " (hidden, or broken links)" : ending;
    }
}
