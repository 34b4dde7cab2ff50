package io.akkord.array;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphOptions;
import io.akkord.api.OpenGraph;
import io.akkord.api.TaskFailedException;
import io.akkord.execution.inline.InlineSession;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PersistedTest {

    private static final AtomicInteger CALLS = new AtomicInteger();

    private final InlineSession session = new InlineSession();

    /** Counts its calls. */
    public static Block counted(Block block) {
        CALLS.incrementAndGet();
        return block;
    }

    @Test
    void chunksAreComputedOnceForAllArraysThatUseThem() {
        Chunks chunks = Chunks.regular(new long[] {6, 5}, 2);
        CALLS.set(0);
        try (OpenGraph graph = session.open(GraphOptions.DEFAULT)) {
            Chunked given = Create.index(chunks, 0).mapBlocks(PersistedTest::counted, DType.LONG);
            Chunked kept = given.cache(graph);
            assertThat(CALLS).hasValue(9);
            assertThat(kept.times(2).compute(graph))
                    .isEqualTo(Create.index(chunks, 0).times(2).compute(session));
            assertThat(kept.sum().compute(graph).longs()).containsExactly(75);
            assertThat(CALLS).hasValue(9);
        }
    }

    @Test
    void givenElementsCanBePersistedToo() {
        try (OpenGraph graph = session.open(GraphOptions.DEFAULT)) {
            Chunked kept = Create.of(new double[] {1, 2, 3}).cache(graph);
            assertThat(kept.plus(1).compute(graph).doubles()).containsExactly(2, 3, 4);
        }
    }

    @Test
    void whatFailsIsThrownWhereTheArrayIsPersisted() {
        try (OpenGraph graph = session.open(GraphOptions.DEFAULT)) {
            Chunked singular = Linear.solve(Create.zeros(3, 3), Create.ones(3));
            assertThatThrownBy(() -> singular.cache(graph))
                    .isInstanceOf(TaskFailedException.class)
                    .hasStackTraceContaining("Singular matrix");
        }
    }
}
