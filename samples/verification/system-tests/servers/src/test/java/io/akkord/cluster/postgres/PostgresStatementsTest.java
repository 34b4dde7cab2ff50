package io.akkord.cluster.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.Task;
import io.akkord.cluster.node.AkkordNode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Limits the round trips to the database, which decide the latency of small graphs. */
class PostgresStatementsTest {

    private static final int STATEMENTS_PER_GRAPH = 3;
    private static final int SAMPLES = 20;
    private static final int STEPS = 5;

    private static AkkordNode node;

    @BeforeAll
    static void start(@TempDir Path directory) {
        String settings = SharedServer.settings(SharedServer.journal()) + CountingDriver.SETTING
                + "akkord.directory = \"" + directory + "\"";
        node = AkkordNode.startLocal(ConfigFactory.parseString(settings).withFallback(ConfigFactory.load()));
        node.akkord().compute("warm-up", sequence(1));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void aNamedGraphWithOneEffectTakesFewStatements() {
        assertThat(node.akkord().compute("one-effect", step(1))).isZero();
        assertThat(statements("one-effect")).hasSize(STATEMENTS_PER_GRAPH);
        // One looks for results of an earlier graph with this name. Nothing waits for the other, which undoes a
        // deletion.
        assertThat(CountingDriver.statementsWith("one-effect"))
                .filteredOn(sql -> sql.contains("stored_file"))
                .hasSizeBetween(1, 2);
    }

    /** A step takes a second commit if the machine stalls it, so the best sample counts. */
    @Test
    void aSequentialStepTakesOneStatement() {
        IntStream counts = IntStream.range(0, SAMPLES)
                .mapToObj(sample -> "sequence-" + sample + "-of-effects")
                .mapToInt(name -> {
                    assertThat(node.akkord().compute(name, sequence(STEPS))).isZero();
                    return statements(name).size();
                });

        assertThat(counts.min()).hasValue(STATEMENTS_PER_GRAPH + STEPS);
    }

    /** The entry of a resting graph is written later, in a statement that graphs share. */
    private static List<String> statements(String graph) {
        return CountingDriver.statementsWith(graph).stream()
                .filter(sql -> !sql.contains("graph_index AS old SELECT") && !sql.contains("stored_file"))
                .toList();
    }

    private static Task<Integer> step(int left) {
        return Task.call(Math::decrementExact, left).effect();
    }

    static Task<Integer> sequence(int left) {
        return left == 0 ? Task.literal(0) : step(left).flatMap(PostgresStatementsTest::sequence);
    }
}
