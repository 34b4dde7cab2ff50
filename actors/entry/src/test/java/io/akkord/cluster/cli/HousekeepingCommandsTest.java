package io.akkord.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.Akkord;
import io.akkord.api.Durability;
import io.akkord.api.EffectToken;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.FileTrees;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.manage.Housekeeping;
import io.akkord.persistence.replay.GraphJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Graphs leave a journal, come into another, and are deleted; what stays is as it was. */
class HousekeepingCommandsTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int LARGE = 300_000;

    @TempDir
    Path directory;

    public static String large(int seed) {
        return Integer.toString(seed).repeat(LARGE);
    }

    /** What the outside knows the effect by. */
    public static String token() {
        return EffectToken.current().text();
    }

    private static String tokenOf(Path node, String id) {
        try (Session session = Akkord.local(node)) {
            return session.compute(
                    id, Task.call(HousekeepingCommandsTest::token).effect());
        }
    }

    /** A mail of the new graph must not be taken for one that the deleted graph has sent. */
    @Test
    void theNextGraphOfADeletedNameHasOtherEffects() {
        Path node = directory.resolve("node");
        String first = tokenOf(node, "report");
        assertThat(tokenOf(node, "report"))
                .isEqualTo(first)
                .startsWith("report~")
                .endsWith("-0");
        assertThat(journal(node, "prune", "--keep", "0", "--free-names").code()).isZero();
        assertThat(tokenOf(node, "report"))
                .isNotEqualTo(first)
                .startsWith("report~")
                .endsWith("-0");
    }

    private static void run(Path node, String... ids) {
        try (Session session = Akkord.local(node)) {
            for (String id : ids) {
                Task<String> task = Task.call(HousekeepingCommandsTest::large, 7);
                session.submit(task, GraphOptions.DEFAULT.withId(id))
                        .result()
                        .toCompletableFuture()
                        .join();
            }
        }
    }

    private static CommandRun journal(Path node, String... args) {
        return CommandRun.of(
                Stream.of(Stream.of("journal"), Stream.of(args), Stream.of("--directory", node.toString(), "--json"))
                        .flatMap(all -> all)
                        .toArray(String[]::new));
    }

    @Test
    void anImportBeginsTheJournalWhereThereIsNone() {
        Path here = directory.resolve("here");
        Path there = directory.resolve("there");
        run(here, "travels");
        String file = directory.resolve("travels.akkord").toString();
        assertThat(journal(here, "export", "travels", file).code()).isZero();

        assertThat(journal(there, "import", file).code()).isZero();

        assertThat(journal(there, "show", "travels").out())
                .isEqualTo(journal(here, "show", "travels").out());
        assertThat(CommandRun.of("journal", "verify", there.toString()).code()).isZero();
    }

    @Test
    void anExportedGraphIsTheSameGraphElsewhere() throws IOException {
        Path here = directory.resolve("here");
        Path there = directory.resolve("there");
        run(here, "travels");
        run(there, "native");
        Path file = directory.resolve("travels.akkord");

        assertThat(journal(here, "export", "travels", file.toString()).code()).isZero();
        CommandRun imported = journal(there, "import", file.toString());
        assertThat(imported.err()).contains("is now in");
        assertThat(journal(there, "import", file.toString()).err()).contains("already, with identical events");
        assertThat(journal(there, "show", "travels").out())
                .isEqualTo(journal(here, "show", "travels").out());
        assertThat(CommandRun.of("journal", "verify", there.toString()).code()).isZero();
        try (GraphJournal histories = GraphJournal.open(there.resolve("journal"))) {
            assertThat(histories.states().orElseThrow()).containsOnlyKeys("native", "travels");
        }
        try (Session session = Akkord.local(there)) {
            GraphStatus status = session.attach(new GraphId("travels"))
                    .status()
                    .toCompletableFuture()
                    .join();
            assertThat(status.state()).isEqualTo(GraphStatus.State.COMPLETED);
        }
        run(there, "after the import".replace(' ', '-'));
    }

    @Test
    void anExportSaysWhichStoredResultsAreNotThere() throws IOException {
        Path node = directory.resolve("node");
        run(node, "bare");
        String file = directory.resolve("bare.akkord").toString();
        assertThat(journal(node, "export", "bare", file).err()).doesNotContain("Left out");

        FileTrees.delete(node.resolve("checkpoints"));
        CommandRun export = journal(node, "export", "bare", file);
        assertThat(export.code()).isZero();
        assertThat(export.err())
                .contains(
                        "Left out: 1 of 1 stored results",
                        node.resolve("checkpoints") + " does not",
                        "the file is missing");
        assertThat(JSON.readTree(export.out()).get("leftOut").asInt()).isEqualTo(1);
    }

    @Test
    void anotherContentUnderTheIdIsRefusedWithBothDigests() throws IOException {
        Path here = directory.resolve("here");
        Path there = directory.resolve("there");
        run(here, "same-id");
        run(there, "same-id");
        Path file = directory.resolve("file");
        String digest = JSON.readTree(
                        journal(here, "export", "same-id", file.toString()).out())
                .get("digest")
                .asText();
        CommandRun refused = journal(there, "import", file.toString());
        assertThat(refused.code()).isEqualTo(ExitCode.FAILED);
        assertThat(refused.err()).contains(digest, "already, and ends at");

        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
        assertThat(journal(there, "import", file.toString()).err()).contains("is damaged");
    }

    /** A copy of a node with two graphs whose process was killed between the two moves of an exchange that drops one. */
    private Path brokenOff() throws IOException {
        Path node = directory.resolve("node");
        run(node, "first", "second");
        Path saved = directory.resolve("saved");
        copy(node, saved);
        assertThat(journal(node, "prune", "--keep", "1").code()).isZero();
        Files.move(saved.resolve("journal"), saved.resolve("journal-old"));
        copy(node.resolve("journal"), saved.resolve("journal-new"));
        Files.writeString(
                saved.resolve("journal-new/akkord-edit"),
                "drop graph%7Cfirst\nend catalogue " + mark(node, "catalogue") + "\n");
        return saved;
    }

    @Test
    void aChangeThatWasBrokenOffIsCompletedAtTheNextStart() throws IOException {
        Path saved = brokenOff();

        run(saved, "third");

        assertThat(CommandRun.of("journal", "verify", saved.toString()).code()).isZero();
        assertThat(journal(saved, "list").lines()).hasSize(2);
        assertThat(saved.resolve("journal-old")).doesNotExist();
    }

    @Test
    void aChangeThatWasBrokenOffIsCompletedByTheNextOne() throws IOException {
        Path saved = brokenOff();

        assertThat(journal(saved, "compact").code()).isZero();

        assertThat(CommandRun.of("journal", "verify", saved.toString()).code()).isZero();
        assertThat(journal(saved, "list").lines()).hasSize(1);
        assertThat(saved.resolve("journal-old")).doesNotExist();
    }

    @Test
    void marksThatWereNotMovedYetAreMovedByTheNextChange() throws IOException {
        Path saved = brokenOff();
        Files.move(saved.resolve("journal-new"), saved.resolve("journal"));

        assertThat(journal(saved, "repair", "second", "--keep", "1").code()).isZero();

        assertThat(CommandRun.of("journal", "verify", saved.toString()).code()).isZero();
        assertThat(journal(saved, "list").lines()).hasSize(1);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    private static String mark(Path node, String id) {
        try (HighWaterMark mark = HighWaterMark.open(node.resolve("journal-marks"), id)) {
            ChainPosition end = mark.read().orElseThrow();
            return end.number() + " " + end.hash();
        }
    }

    @Test
    void aCoordinatorThatKeepsTwoGraphsNeverHasManyMoreOnItsDisk() {
        Path node = directory.resolve("node");
        Config config = ConfigFactory.parseString(
                        "akkord { profile = local, journal.keep-graphs = 2, port = 0, allow = [\"*\"], directory = \"%s\" }"
                                .formatted(node))
                .withFallback(ConfigFactory.load());
        long largest = 0;
        for (int life = 0; life < 6; life++) {
            try (AkkordNode started = AkkordNode.start(config)) {
                started.akkord()
                        .submit(
                                Task.call(HousekeepingCommandsTest::large, 7),
                                GraphOptions.DEFAULT.withId("life-" + life))
                        .result()
                        .toCompletableFuture()
                        .join();
            }
            largest = Math.max(
                    largest,
                    Housekeeping.bytes(node)
                            - node.resolve("journal-ballast").toFile().length());
        }
        assertThat(largest).isLessThan(5L * LARGE);
        // Two are kept, and the last life has come to delete one itself or not.
        assertThat(journal(node, "list").lines()).hasSizeBetween(2, 3);
    }

    @Test
    void pruningDeletesTheOldestGraphsAndTheirFilesAndNothingElse() throws IOException {
        Path node = directory.resolve("node");
        run(node, "one", "two", "three");
        long before = Housekeeping.bytes(node);
        JsonNode dry =
                JSON.readTree(journal(node, "prune", "--keep", "1", "--dry-run").out());
        assertThat(dry.get("graphs")).hasSize(2);
        assertThat(Housekeeping.bytes(node)).isEqualTo(before);

        JsonNode done = JSON.readTree(
                journal(node, "prune", "--keep", "1", "--free-names").out());
        assertThat(done.get("graphs").toString()).isEqualTo("[\"one\",\"two\"]");
        assertThat(Housekeeping.bytes(node)).isLessThan(before - 2 * LARGE);
        assertThat(CommandRun.of("journal", "verify", node.toString()).code()).isZero();
        assertThat(journal(node, "list").lines()).hasSize(1);
        assertThat(node.resolve("checkpoints/three")).isDirectory();
        assertThat(node.resolve("checkpoints/one")).doesNotExist();
        run(node, "one");
        assertThat(journal(node, "prune").code()).isEqualTo(ExitCode.USAGE);
        assertThat(journal(node, "compact").code()).isZero();
        assertThat(journal(node, "list").lines()).hasSize(2);
    }

    /** A node that keeps its results where others keep theirs. */
    private static AkkordNode sharing(Path node, Path results, String setting) {
        return AkkordNode.start(ConfigFactory.parseString(
                        "akkord { profile = local, port = 0, allow = [\"*\"], directory = \"%s\", storage.checkpoints = \"%s\" }\n%s"
                                .formatted(node, results, setting))
                .withFallback(ConfigFactory.load()));
    }

    private static void submit(AkkordNode node, String id, GraphOptions options) {
        node.akkord()
                .submit(Task.call(HousekeepingCommandsTest::large, 7), options.withId(id))
                .result()
                .toCompletableFuture()
                .join();
    }

    @Test
    void whatOthersKeepInTheSameDirectoryOfResultsStays() throws IOException {
        Path results = Files.createDirectories(directory.resolve("results"));
        Path here = directory.resolve("here");
        Path chapter = Files.writeString(
                Files.createDirectories(results.resolve("thesis")).resolve("chapter-1.tex"), "three years of work");
        try (AkkordNode there = sharing(directory.resolve("there"), results, "")) {
            submit(there, "theirs", GraphOptions.DEFAULT);
            submit(there, "passing", GraphOptions.DEFAULT.withDurability(Durability.NONE));
            try (AkkordNode node = sharing(here, results, "")) {
                submit(node, "first", GraphOptions.DEFAULT);
                submit(node, "second", GraphOptions.DEFAULT);
            }
            Files.writeString(results.resolve("first/notes.txt"), "of a person");

            sharing(here, results, "akkord.journal.keep-graphs = 1").close();
            assertThat(results.resolve("first")).isDirectoryContaining(file -> file.endsWith("notes.txt"));
            assertThat(results.resolve("first/0.result")).doesNotExist();
            CommandRun pruned = journal(here, "prune", "--keep", "0", "--set", "akkord.storage.checkpoints=" + results);

            assertThat(pruned.err()).contains("Kept 2 directories of stored results", results.toString());
            assertThat(results.resolve("second")).doesNotExist();
            assertThat(results.resolve("theirs/0.result")).isRegularFile();
            assertThat(results.resolve("~passing/0.result")).isRegularFile();
            assertThat(chapter).isRegularFile();
        }
    }

    @Test
    void aCopyThatSomebodyMadeOfAJournalIsNeitherDeletedNorTakenForTheJournal() throws IOException {
        Path node = directory.resolve("node");
        run(node, "one", "two");
        copy(node.resolve("journal"), node.resolve("journal-old"));

        CommandRun refused = journal(node, "prune", "--keep", "1");

        assertThat(refused.code()).isEqualTo(ExitCode.NO_RESOURCES);
        assertThat(refused.err()).contains("journal-old", "rename it");
        Files.move(node.resolve("journal-old"), node.resolve("journal-new"));
        run(node, "three");
        assertThat(node.resolve("journal-new/CURRENT")).isRegularFile();
        assertThat(journal(node, "list").lines()).hasSize(3);
    }

    @Test
    void lessThanNothingCannotBeKept() {
        Path node = directory.resolve("node");
        run(node, "one");
        for (String[] words : new String[][] {{"prune", "--keep", "-1"}, {"repair", "one", "--keep", "-1"}}) {
            CommandRun refused = journal(node, words);
            assertThat(refused.err()).contains("--keep is -1", "Try: akkord journal " + words[0] + " --help");
            assertThat(refused.code()).isEqualTo(ExitCode.USAGE);
        }
        assertThat(journal(node, "list").lines()).hasSize(1);
    }
}
