package io.akkord.core.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.space.RetentionPolicy.Ended;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetentionPolicyTest {

    private static final List<Ended> GRAPHS =
            List.of(new Ended("b", 200), new Ended("d", 400), new Ended("a", 100), new Ended("c", 300));

    @Test
    void theOldestGoFirst() {
        assertThat(new RetentionPolicy(1, 1000).expired(GRAPHS, 500)).containsExactly("a", "b", "c");
        assertThat(new RetentionPolicy(0, 1000).expired(GRAPHS, 500)).hasSize(4);
    }

    @Test
    void whatIsTooOldGoesHoweverFewThereAre() {
        assertThat(new RetentionPolicy(10, 250).expired(GRAPHS, 500)).containsExactly("a", "b");
    }

    @Test
    void whileOthersRunTwiceAsManyStay() {
        assertThat(new RetentionPolicy(1, 1000).whileOthersRun().expired(GRAPHS, 500))
                .containsExactly("a", "b");
        assertThat(RetentionPolicy.EVERYTHING.whileOthersRun()).isEqualTo(RetentionPolicy.EVERYTHING);
    }

    @Test
    void everythingIsEverything() {
        assertThat(RetentionPolicy.EVERYTHING.expired(GRAPHS, Long.MAX_VALUE)).isEmpty();
    }

    @Test
    void whatIsPublishedStaysAndWhatIsScatteredForAWeekAndNeitherCounts() {
        long week = Duration.ofDays(7).toMillis();
        List<RetentionPolicy.Ended> ended = List.of(
                new RetentionPolicy.Ended("published.model", 0),
                new RetentionPolicy.Ended("scattered.old", 0),
                new RetentionPolicy.Ended("report", week - 1),
                new RetentionPolicy.Ended("scattered.new", week));

        assertThat(new RetentionPolicy(1, 1000).expired(ended, week + 1)).containsExactly("scattered.old");
    }

    @Test
    void aFailedGraphWithANameKeepsItsHistoryForAsLongAsItsName() {
        List<RetentionPolicy.Ended> ended = List.of(
                new RetentionPolicy.Ended("expired", 1, true),
                new RetentionPolicy.Ended("failed", 950, true),
                new RetentionPolicy.Ended("older", 960),
                new RetentionPolicy.Ended("newer", 970));

        assertThat(new RetentionPolicy(1, Long.MAX_VALUE, 100).expired(ended, 1000))
                .containsExactly("expired", "older");
    }
}
