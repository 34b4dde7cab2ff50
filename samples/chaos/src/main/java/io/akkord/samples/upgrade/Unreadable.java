package io.akkord.samples.upgrade;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds in logs that a message or an event was not understood. What is sent again may hide that from every other check. */
final class Unreadable {

    /** The words of Akka, of lines and journals, and of links. */
    private static final Pattern WORDS =
            Pattern.compile("(?i)deserializ|cannot be read|malformed |not a message of a link");

    /** Earlier releases warn when a worker removes this file while they read it. It is no message or event. */
    private static final String REMOVED_FILE = ".executing cannot be read: java.nio.file.NoSuchFileException";

    private Unreadable() {}

    /** The first such line of each log, behind its name. */
    static List<String> in(Path folder) throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> logs = Files.list(folder)) {
            for (Path log : logs.sorted().toList()) {
                new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                        .lines()
                        .filter(WORDS.asPredicate())
                        .filter(line -> !line.contains(REMOVED_FILE))
                        .findFirst()
                        .ifPresent(line -> found.add("not understood, in " + log + ": " + line));
            }
        }
        return found;
    }
}
