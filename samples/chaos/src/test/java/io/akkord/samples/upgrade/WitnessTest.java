package io.akkord.samples.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WitnessTest {

    @Test
    void aSecondRunCountsOnlyIfItBeganAfterTheCompletionWasRecorded() {
        List<String> runs = List.of("0 100", "1 100", "1 150", "0 300", "0 400");

        assertThat(Witness.of(runs, Map.of(0, 200L, 1, 200L))).isEqualTo(new Witness(2, 5, 1, 0));
    }

    @Test
    void aTaskThatOnlyTheJournalOrOnlyTheWitnessKnowsIsCounted() {
        assertThat(Witness.of(List.of("0 100", "1 100"), Map.of(0, 200L, 2, 200L)))
                .isEqualTo(new Witness(2, 2, 0, 2));
    }
}
