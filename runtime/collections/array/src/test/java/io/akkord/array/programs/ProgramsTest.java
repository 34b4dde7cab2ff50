package io.akkord.array.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.akkord.array.Block;
import io.akkord.array.Chunked;
import io.akkord.array.Create;
import io.akkord.array.Cuts;
import io.akkord.execution.inline.InlineSession;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Random programs give what NumPy gives. Long runs are started with system properties: {@code array.programs}, how
 * many, and {@code array.seed}, that of the first one. With {@code -Dreleased=add} programs with new operations are
 * stored.
 */
class ProgramsTest {

    private static final int PROGRAMS = Integer.getInteger("array.programs", 200);
    private static final long SEED = Long.getLong("array.seed", 1);
    private static final boolean ADD = "add".equals(System.getProperty("released"));
    private static final int MOST_DIFFERENCES = 20;

    private final Map<String, Operation> operations = Catalogue.all();

    @Test
    void randomProgramsGiveWhatNumpyGives() throws IOException {
        Optional<Numpy> found = Numpy.start();
        assumeTrue(found.isPresent(), "left out: set AKKORD_PYTHON to a Python with NumPy to compare with it");
        StoredPrograms stored = new StoredPrograms();
        List<String> differences = new ArrayList<>();
        try (Numpy numpy = found.get();
                InlineSession session = new InlineSession()) {
            for (long seed = SEED; seed < SEED + PROGRAMS && differences.size() < MOST_DIFFERENCES; seed++) {
                RandomProgram program =
                        new RandomProgram(seed, List.copyOf(operations.values()), session, numpy::answer);
                String difference = program.run();
                if (difference.isEmpty()) {
                    stored.offer(program.exchanges());
                } else {
                    differences.add("seed " + seed + ": " + difference);
                }
            }
        }
        if (ADD) {
            stored.write();
        }
        assertThat(differences).isEmpty();
    }

    @Test
    void storedProgramsGiveWhatNumpyGaveInAnyChunks() throws IOException {
        SplittableRandom random = new SplittableRandom(SEED);
        Map<String, Block> values = new HashMap<>();
        try (InlineSession session = new InlineSession()) {
            for (Exchange exchange : StoredPrograms.read()) {
                if (!exchange.isGiven()) {
                    Step step = Step.parse(exchange.question(), operations);
                    List<Chunked> inputs = step.inputs().stream()
                            .map(values::get)
                            .map(block -> Create.of(block, Cuts.cut(random, block.shape())))
                            .toList();
                    Outcome outcome =
                            Outcome.of(session, () -> step.operation().body().apply(inputs, step.numbers()));
                    assertThat(Comparison.difference(outcome, exchange.answer()))
                            .as(exchange.question())
                            .isEmpty();
                }
                if (!exchange.value().equals("refused")) {
                    values.put(exchange.name(), Texts.block(exchange.value()));
                }
            }
        }
    }

    @Test
    void eachOperationIsStored() throws IOException {
        assumeFalse(ADD, "they are being added");
        assertThat(StoredPrograms.read().stream().filter(Exchange::isResult).map(Exchange::operation))
                .as(
                        "operations of stored programs; run this test where there is NumPy with -Dreleased=add to add what is new")
                .containsAll(operations.keySet());
    }
}
