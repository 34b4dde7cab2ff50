package io.akkord.samples.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.samples.released.ReleasedList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the documentation names is there. */
class PagesTest {

    private static final Path ROOT = Path.of("..");

    /** Types, and members behind a dot. What follows a dash or a colon is an option of some program. */
    private static final Pattern NAME = Pattern.compile("(?<![\\w:-])[A-Z]\\w*[a-z]\\w*|(?<=\\w[.#])[a-z]+[A-Z]\\w*");

    private static final Pattern WORD = Pattern.compile("\\w+");

    private static final Set<String> OF_OTHERS = Set.of(
            "ExitOnOutOfMemoryError",
            "Haswell",
            "Madrid",
            "NoSuchMethodError",
            "ServicesResourceTransformer",
            "TimeoutStopSec",
            "runtimeClasspath");

    private static final Pattern SETTING = Pattern.compile("(?<![\\w.])akkord(?:\\.[a-z][a-z-]*+)++(?![\\w.(])");
    private static final Pattern COMMAND = Pattern.compile("^ *(?:\\./)?akkord ([a-z-][^|#>…]*)");

    /** A bare number may be a rate or a time, so it counts only beside the words that go with a release. */
    private static final Pattern EARLIER_RELEASE = Pattern.compile(
            "(?i)(?:\\b(?:akkord|releases?|version|since|before|until|in|of|from|by|with)\\s+0\\.[1-4](?:\\.0)?"
                    + "(?!\\.?\\d|%|\\s+(?:to\\s+[\\d.]+\\s+)?(?:s|ms|µs|[KMG]i?B)\\b)"
                    + "|\\b0\\.[1-4]\\s+(?:and|or)\\s+(?:earlier|older|later)|\\bakkord\\S*0\\.[1-4]\\.0"
                    + "|\\bcluster\\s+version)");

    @Test
    void onlyTheChangelogAndTheUpgradePageNameAnEarlierRelease() throws IOException {
        assertThat(Page.all(ROOT))
                .filteredOn(page ->
                        !page.file().endsWith("CHANGELOG.md") && !page.file().endsWith("upgrading.md"))
                .flatMap(page -> all(EARLIER_RELEASE, page.text())
                        .map(words -> page.file() + " has " + words)
                        .toList())
                .as("the manual describes the current release: move these passages to the upgrade page")
                .isEmpty();
    }

    @Test
    void theNameOfAReleaseIsToldFromOtherNumbers() {
        assertThat(List.of(
                        "graphs of release\n0.2.", "Workers of 0.3 do not", "0.4 or later", "io.akkord:akkord:0.4.0"))
                .allMatch(EARLIER_RELEASE.asPredicate());
        assertThat(List.of(
                        "in 0.3 s",
                        "of 0.2 to 1 ms",
                        "by 0.4%",
                        "of 0.15 MB",
                        "split(0.2, 1)",
                        "akkord:0.5.0",
                        "of 0.1.2"))
                .noneMatch(EARLIER_RELEASE.asPredicate());
    }

    @Test
    void linksLeadSomewhere() throws IOException {
        check(page -> page.links().filter(link -> !leadsSomewhere(page, link)));
    }

    @Test
    void everyPageIsInTheNavigationOfTheSite() throws IOException {
        Path docs = ROOT.resolve("docs");
        String site = Files.readString(docs.resolve("site/mkdocs.yml"));
        assertThat(Page.all(ROOT).stream()
                        .map(Page::file)
                        .filter(file -> file.startsWith(docs))
                        .map(file -> docs.relativize(file).toString())
                        .filter(name -> !name.startsWith("adr/0") && !site.contains(" " + name)))
                .as("add these pages to docs/site/mkdocs.yml")
                .isEmpty();
    }

    @Test
    void namesAreThoseOfTheSources() throws IOException {
        Set<String> known = inSources(WORD);
        known.addAll(OF_OTHERS);
        check(page -> {
            // GuidesTest checks the names in Java code, which may also declare new ones.
            Set<String> inExamples = new GuideProgram(page)
                    .blocks().stream().flatMap(block -> all(WORD, block.text())).collect(Collectors.toSet());
            return page.code()
                    .flatMap(code -> all(NAME, code))
                    .filter(name -> !known.contains(name) && !inExamples.contains(name));
        });
    }

    @Test
    void settingsAreThereToBeSet() throws IOException {
        Set<String> known = inSources(SETTING);
        new ReleasedList("settings").lines().forEach(line -> known.add(line.replaceAll(" = .*", "")));
        check(page -> page.code().flatMap(code -> all(SETTING, code)).filter(name -> !known.contains(name)));
    }

    @Test
    void commandsAreUnderstood() throws IOException {
        List<String> known = new ReleasedList("commands").lines();
        // The changelog also names the commands of earlier releases.
        check(page -> page.code()
                .filter(_ -> !page.file().endsWith("CHANGELOG.md"))
                .flatMap(code -> all(COMMAND, code))
                .filter(line -> !isUnderstood(line, known)));
    }

    private static void check(Function<Page, Stream<String>> missing) throws IOException {
        assertThat(Page.all(ROOT))
                .flatMap(page -> missing.apply(page)
                        .map(name -> page.file() + " has " + name)
                        .toList())
                .as("these are in the documentation only: correct the pages")
                .isEmpty();
    }

    private static boolean leadsSomewhere(Page page, String link) {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page.file() : page.file().resolveSibling(parts[0]);
        return Files.exists(target)
                && (parts.length == 1 || Page.read(target).anchors().anyMatch(parts[1]::equals));
    }

    /** Whether there is the command, and has all the options that the line gives it. */
    private static boolean isUnderstood(String line, List<String> known) {
        String command = "akkord";
        for (String word : line.strip().split("[ =]+")) {
            String longer = command + " " + word;
            if (word.equals("--") && command.startsWith("akkord scale ")) {
                command = "akkord node";
            } else if (known.contains(longer)) {
                command = word.startsWith("-") ? command : longer;
            } else if (word.startsWith("-") ? !known.contains(longer + "=") : isGroup(command, known)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isGroup(String command, List<String> known) {
        return known.stream().anyMatch(each -> each.matches(command + " [a-z][a-z-]*"));
    }

    private static Set<String> inSources(Pattern pattern) throws IOException {
        try (Stream<Path> files = Files.walk(ROOT)) {
            return files.filter(file ->
                            file.toString().matches("(?!.*/target/).*(\\.java|\\.scala|\\.conf|\\.py|/pom\\.xml)"))
                    .flatMap(file -> all(pattern, Page.read(file).text()))
                    .collect(Collectors.toSet());
        }
    }

    private static Stream<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(found.groupCount()));
    }
}
