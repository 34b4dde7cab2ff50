package io.akkord.samples.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays the seeds of each target, and the findings of earlier runs in this checkout. With {@code -Dfuzz.seconds}, Jazzer then
 * searches for so long. {@code -Dfuzz.targets=json,cron} chooses targets.
 */
class FuzzTest {
    private static final long SECONDS = Long.getLong("fuzz.seconds", 0);
    private static final int SHOWN_LINES = 150;

    static Stream<Fuzzer> chosen() {
        String names = System.getProperty("fuzz.targets", "");
        return names.isEmpty()
                ? Stream.of(Fuzzer.values())
                : Stream.of(names.toUpperCase(Locale.ROOT).split(",")).map(Fuzzer::valueOf);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chosen")
    void aParserAcceptsValidInputAndRefusesAnyOtherWithAClearError(Fuzzer fuzzer) throws Exception {
        try (FuzzTarget target = fuzzer.newTarget()) {
            List<byte[]> seeds = target.seeds();
            assertThat(seeds).isNotEmpty();
            for (byte[] seed : seeds) {
                assertThat(target.accepts(seed))
                        .as("%s accepts the seed %s", fuzzer, HexFormat.of().formatHex(seed))
                        .isTrue();
            }
            replayFindings(fuzzer, target);
            if (SECONDS > 0) {
                search(fuzzer, seeds);
            }
        }
    }

    private static void replayFindings(Fuzzer fuzzer, FuzzTarget target) throws Exception {
        try (Stream<Path> files = Files.list(fuzzer.findings())) {
            for (Path file : files.sorted().toList()) {
                System.out.println("Replaying " + file);
                byte[] input = Files.readAllBytes(file);
                assertTimeoutPreemptively(Fuzzer.TIME_FOR_AN_INPUT, () -> target.accepts(input), file::toString);
            }
        }
    }

    private static void search(Fuzzer fuzzer, List<byte[]> seeds) throws Exception {
        int exitCode = fuzzer.run(seeds, SECONDS);
        List<String> log = Files.readAllLines(fuzzer.log(), ISO_8859_1).stream()
                .filter(line -> !line.startsWith("INFO: "))
                .toList();
        String end = String.join("\n", log.subList(Math.max(0, log.size() - SHOWN_LINES), log.size()));
        assertThat(exitCode)
                .withFailMessage("Jazzer ended with the code %d. %s ends with:%n%s", exitCode, fuzzer.log(), end)
                .isZero();
        log.stream().filter(line -> line.startsWith("Done ")).forEach(line -> System.out.println(fuzzer + ": " + line));
    }
}
