package io.akkord.execution.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RetiredIncarnationsTest {

    private static final GraphId GRAPH = new GraphId("order");
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final MemoryResults files = new MemoryResults();
    private final RetiredIncarnations retired = new RetiredIncarnations(files);

    @Test
    void expiredFilesAreDeletedAFewAtATimeAndRecentOnesStay() throws IOException {
        RetiredIncarnations former = new RetiredIncarnations(files);
        for (long life = 1; life <= 100; life++) {
            former.add(GRAPH, life, DAY);
        }
        former.add(GRAPH, 101, 5 * DAY);

        retired.add(GRAPH, 200, 9 * DAY);
        assertThat(files.names(".retired")).hasSizeGreaterThan(80);

        for (long life = 201; life < 210; life++) {
            retired.add(GRAPH, life, 9 * DAY);
        }
        assertThat(retired.contains(GRAPH, 101)).isTrue();
        assertThat(files.names(".retired")).hasSize(11);
    }
}
