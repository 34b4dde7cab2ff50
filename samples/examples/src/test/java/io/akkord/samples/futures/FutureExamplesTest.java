package io.akkord.samples.futures;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.api.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class FutureExamplesTest {
    private static Session akkord;

    @BeforeAll
    static void start(@TempDir Path directory) {
        akkord = Akkord.local(directory);
    }

    @AfterAll
    static void stop() {
        akkord.close();
    }

    @Test
    void theLoopOfDelayedCallsAddsUp() {
        assertThat(DelayedTutorial.total(akkord, List.of(1, 2, 3, 4, 5))).isEqualTo(50);
    }

    @Test
    void eachOfAThousandResultsComesOnce() {
        List<Collatz.Orbit> orbits = new ArrayList<>();
        Collatz.forEach(akkord, orbits::add);

        assertThat(orbits).hasSize(1_000).doesNotHaveDuplicates().contains(new Collatz.Orbit(27, 111));
    }

    @Test
    void fiftyFilesBecomeOneReport(@TempDir Path folder) throws IOException {
        List<String> files = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            files.add(Files.writeString(folder.resolve("shop-" + i), "tea,100\ncake," + i)
                    .toString());
        }
        Path report = folder.resolve("report");

        assertThat(SalesEtl.run(akkord, "sales", files, report.toString())).isEqualTo(50);
        assertThat(Files.readAllLines(report))
                .isEqualTo(IntStream.range(0, 50)
                        .mapToObj(i -> "shop-" + i + "," + (100 + i))
                        .toList());
    }

    @Test
    void anErrorDeepInAGraphNamesItsTask() {
        List<String> rows =
                IntStream.range(0, 64).mapToObj(i -> i == 37 ? "x" : "1").toList();

        assertThat(DeepError.sum(akkord, rows)).isEqualTo("row-37 is no number: For input string: \"x\"");
        assertThat(DeepError.sum(akkord, rows.subList(0, 37))).isEqualTo("the sum is 37");
    }

    @Test
    void anAccountRefusesWhatIsNotCoveredAndBooksNothingTwice() {
        List<Long> amounts = List.of(100L, -500L, -30L);
        assertThat(Account.bookAll(akkord, "bank", amounts)).isEqualTo(70);
        assertThat(Account.bookAll(akkord, "bank", amounts)).isEqualTo(70);
    }
}
