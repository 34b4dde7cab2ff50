package io.akkord.samples.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A page in Markdown. */
record Page(Path file, String text) {

    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```\\w*$(.*?)^ *```$");
    private static final Pattern PROSE_BLOCK = Pattern.compile("(?ms)^```(?:mermaid|text|output)$.*?^```$");
    static final Pattern SPAN = Pattern.compile("`([^`]+)`");
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    /** Those at the top of the repository, and all under {@code docs}. */
    static List<Page> all(Path root) throws IOException {
        try (Stream<Path> top = Files.list(root);
                Stream<Path> docs = Files.walk(root.resolve("docs"))) {
            return Stream.concat(top, docs)
                    .filter(file -> file.toString().endsWith(".md"))
                    .filter(Page::isSelected)
                    .sorted()
                    .map(Page::read)
                    .toList();
        }
    }

    /** An author can restrict the tests to the files whose paths match {@code -Donly=REGEX}. */
    static boolean isSelected(Path file) {
        return Pattern.compile(System.getProperty("only", ""))
                .matcher(file.toString())
                .find();
    }

    static Page read(Path file) {
        try {
            return new Page(file, Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Links to other files, and to headings. */
    Stream<String> links() {
        return found(LINK, prose());
    }

    /** Headings, as links name them. */
    Stream<String> anchors() {
        return found(HEADING, prose())
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'));
    }

    /** Returns the code spans, and the lines of all code blocks except diagrams and program output. */
    Stream<String> code() {
        return Stream.concat(
                found(SPAN, prose()).map(span -> span.replaceAll("\\s+", " ")),
                found(BLOCK, PROSE_BLOCK.matcher(text).replaceAll(""))
                        .flatMap(block -> block.replaceAll("\\\\\n", " ").lines()));
    }

    private String prose() {
        return BLOCK.matcher(text).replaceAll("");
    }

    static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map((MatchResult result) -> result.group(1));
    }
}
