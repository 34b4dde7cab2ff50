package io.akkord.samples.bench.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartsTest {

    private static final Starts.Period PERIOD = new Starts.Period(100, 200);

    @Test
    void onlyStartsInsideThePeriodAreCounted() {
        assertThat(new Starts(List.of(99L, 100L, 199L, 200L)).countIn(PERIOD)).isEqualTo(2);
    }

    @Test
    void aTaskAtTheEdgeOfThePeriodCountsInPart() {
        assertThat(new Starts(List.of(0L, 70L, 120L, 190L, 300L)).busySlots(PERIOD, 50))
                .isEqualTo((20 + 50 + 10) / 100.0);
    }

    @Test
    void neitherAMissingLogNorAnUnfinishedLineIsAStart(@TempDir Path folder) throws IOException {
        Path log = folder.resolve("log");

        assertThat(Starts.read(log).millis()).isEmpty();
        assertThat(Starts.read(Files.writeString(log, "120\n13")).millis()).containsExactly(120L);
    }
}
