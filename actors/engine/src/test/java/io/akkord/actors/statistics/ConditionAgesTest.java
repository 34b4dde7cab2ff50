package io.akkord.actors.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Attributes;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConditionAgesTest {
    private static final long MINUTE = 60_000;
    private final ConditionAges ages = new ConditionAges(GraphStatus.RETRYING_SINCE);

    private static GraphStatus retrying(GraphStatus.State state) {
        return new GraphStatus(
                GraphId.of("g"),
                state,
                1,
                0,
                0,
                0,
                0,
                0,
                1,
                1,
                Optional.empty(),
                Attributes.NONE.with(GraphStatus.RETRYING_SINCE, Instant.ofEpochMilli(MINUTE)));
    }

    @Test
    void aPassivatedGraphCountsUntilItShouldHaveBeenHeardOfAgain() {
        ages.note(retrying(GraphStatus.State.RUNNING), 12 * MINUTE, 2 * MINUTE);
        assertThat(ages.longest(11 * MINUTE)).hasMinutes(10);
        assertThat(ages.longest(14 * MINUTE)).isZero();
    }

    @Test
    void aGraphThatHasLeftTheConditionDoesNotCount() {
        ages.note(retrying(GraphStatus.State.RUNNING), 12 * MINUTE, 2 * MINUTE);
        ages.note(retrying(GraphStatus.State.CANCELLED).withAttributes(Attributes.NONE), 0, 3 * MINUTE);
        assertThat(ages.longest(3 * MINUTE)).isZero();
    }
}
