package io.akkord.learn.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Target;
import io.akkord.learn.evaluate.CrossValidation;
import io.akkord.learn.evaluate.Metric;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ModelWriter;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.model.Predictor;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SearchTest {
    private static final Queue<String> FITTED = new ConcurrentLinkedQueue<>();

    private final Session session = new InlineSession();
    private final Dataset data = Made.numbers(session, Made.rows(1000, 1, 1), 2, row -> row[0]);

    /** Learns nothing, by a graph that grows: its error is its offset. */
    public record Shifted(double offset, String fault) implements Learner, Model {
        Shifted withOffset(double value) {
            return new Shifted(value, fault);
        }

        Shifted withFault(String value) {
            return new Shifted(offset, value);
        }

        @Override
        public Task<Model> fit(Dataset data) {
            return Task.flatMap(Shifted::grow, Task.literal(this), Task.literal(data.count()));
        }

        public Task<Model> grow(long rows) {
            return Task.call(Shifted::train, this, rows);
        }

        public Model train(long rows) {
            FITTED.add(offset + " on " + rows);
            return switch (fault) {
                case "refuses" -> throw new LearnException("it cannot be done");
                case "bug" -> throw new IllegalStateException("a bug");
                case "diverges" -> withOffset(Double.NaN);
                default -> this;
            };
        }

        @Override
        public Layout layout() {
            return Layout.ofShape(1);
        }

        @Override
        public Target target() {
            return Target.number("amount");
        }

        @Override
        public Predictor predictor() {
            return rows -> Predictions.of(
                    target(),
                    DoubleStream.of(rows.numbers()).map(x -> x + offset).toArray());
        }

        @Override
        public void write(ModelWriter out) {}
    }

    private static Space<Shifted> offsets(Values<Double> values) {
        return Space.of(new Shifted(0, "")).vary("offset", Shifted::withOffset, values);
    }

    @AfterEach
    void close() {
        session.close();
        FITTED.clear();
    }

    @Test
    void theLeastErrorWinsAndOfEqualOnesTheFirst() {
        Space<Shifted> space = offsets(Values.of(3.0, 1.0, 2.0)).vary("fault", Shifted::withFault, Values.of("z", "a"));

        SearchResult result =
                session.compute(Search.grid(space).withMetric(Metric.RMSE).run(data));

        assertThat(result.trials()).extracting(Trial::candidate).containsExactly(2, 3, 4, 5, 0, 1);
        assertThat(result.best()).hasToString("round 1  RMSE 1.0000  offset=1.0 fault=z");
        assertThat(result.model()).isEqualTo(new Shifted(1, "z"));
        assertThat(FITTED).containsOnlyOnce("1.0 on 1000");
    }

    @Test
    void badCandidatesNeverSeeAllRows() {
        Search search = Search.grid(offsets(Values.of(9.0, 8.0, 7.0, 6.0, 5.0, 4.0, 3.0, 2.0, 1.0, 10.0)))
                .withFolds(2)
                .withHalving(3);

        SearchResult result = session.compute(search.run(data));

        assertThat(search.entrants(data)).containsExactly(10, 4, 2);
        assertThat(result.trials()).hasSize(16).extracting(Trial::candidate).startsWith(8, 7, 8, 7, 6, 5, 8);
        assertThat(FITTED.stream().filter(fit -> fit.startsWith("5.0"))).containsOnly("5.0 on 56");
        assertThat(FITTED.stream().filter(fit -> fit.startsWith("2.0")))
                .containsOnly("2.0 on 56", "2.0 on 167", "2.0 on 500");
    }

    @Test
    void refusalsAndDivergenceAreReportedButABugEndsTheSearch() {
        Function<Values<String>, Task<SearchResult>> among =
                faults -> Search.grid(Space.of(new Shifted(1, "")).vary("fault", Shifted::withFault, faults))
                        .run(data);

        SearchResult result = session.compute(among.apply(Values.of("refuses", "diverges", "none")));

        assertThat(result.winner().title()).isEqualTo("fault=none");
        assertThat(result.failures().get(0)).hasToString("round 1  fault=refuses  failed: it cannot be done");
        assertThat(result.failures().get(1).toString()).contains("diverged");
        assertThatThrownBy(() -> session.compute(among.apply(Values.of("none", "bug"))))
                .hasRootCauseMessage("a bug");
        assertThatThrownBy(() -> session.compute(among.apply(Values.of("refuses", "diverges"))))
                .hasMessageContaining(
                        "all 2 candidates of round 1 failed; the first, fault=refuses: it cannot be done");
    }

    @Test
    void candidatesMayBeMoreAndLargerThanOneGrowthTakes() {
        Space<Shifted> space = offsets(Values.logarithmic(0.001, 1000)).map(each -> each.withFault("x".repeat(3000)));
        Search search = Search.random(space, 120, 7).withFolds(2);

        SearchResult result = session.compute(search.run(data));

        assertThat(result.trials()).extracting(Trial::title).hasSize(120).doesNotHaveDuplicates();
        double[] offsets = search.candidates().stream()
                .mapToDouble(candidate -> ((Shifted) candidate.learner()).offset())
                .sorted()
                .toArray();
        assertThat(result.winner().title()).isEqualTo("offset=" + offsets[0]);
        assertThat(offsets[60]).isBetween(0.1, 10.0);
    }

    @Test
    void aSearchIsCrossValidatedAsAWhole() {
        Search search = Search.random(offsets(Values.of(2.0, 1.0)), 5, 1).withFolds(2);

        assertThat(search.candidates()).hasSize(2);
        assertThat(session.compute(CrossValidation.of(search, data, 2)).mean(Metric.MAE))
                .isCloseTo(1, within(1e-9));
    }

    @Test
    void whatCannotWorkIsRefusedBeforeAnythingRuns() {
        Space<Shifted> range = offsets(Values.uniform(0, 1));

        assertThatThrownBy(() -> Search.grid(range)).hasMessageContaining("\"offset\" is a range");
        assertThatThrownBy(() -> Search.random(range, 10_001, 1)).hasMessageContaining("give 1 to 10000");
        assertThatThrownBy(
                        () -> Search.random(range, 2, 1).withMetric(Metric.F1).run(data))
                .hasMessageContaining("F1 does not apply to \"amount\"");
    }
}
