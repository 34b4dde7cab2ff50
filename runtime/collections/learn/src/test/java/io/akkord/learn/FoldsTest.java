package io.akkord.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Split;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.evaluate.CrossValidation;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.evaluate.Metric;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.model.ClassWeights;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.neighbours.NearestNeighbours;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.search.Candidate;
import io.akkord.learn.search.Search;
import io.akkord.learn.search.Space;
import io.akkord.learn.svm.LinearSvm;
import io.akkord.learn.svm.Svm;
import io.akkord.learn.tree.Boosting;
import io.akkord.learn.tree.Forest;
import io.akkord.storage.internal.testkit.Warnings;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FoldsTest {

    private final Session session = new InlineSession();
    private final Tables tables = Tables.in(session).onGuess(guess -> {});
    private final Datasets datasets = Datasets.in(session);

    @AfterEach
    void close() {
        session.close();
    }

    /** Returns the first feature of each row, and checks the counts that the dataset claims. */
    private List<Integer> values(Dataset data) {
        Examples all = session.compute(data.whole());
        assertThat(IntStream.range(0, data.counts().size())
                        .mapToObj(label -> IntStream.range(0, all.count())
                                .filter(row -> DataAccess.INSTANCE.stratum(all, row) == label)
                                .count()))
                .isEqualTo(data.counts());
        return IntStream.range(0, all.count())
                .mapToObj(row -> (int) all.rows().at(row, 0))
                .toList();
    }

    private String span(Split split) {
        return Stream.of(split.training(), split.test())
                .map(this::values)
                .map(all -> Collections.min(all) + "-" + Collections.max(all))
                .collect(Collectors.joining(" "));
    }

    @Test
    void foldsByTimeTrainOnThePastKeepEqualTimesTogetherAndLeaveTheGap() {
        Table rows = tables.sql(
                "select i * 5 % 12 as x, date '2026-01-01' + x::int as day, i % 5 = 0 as y from range(120) t(i)");
        Dataset data = datasets.withPartitionBytes(1100)
                .of(rows)
                .times("day", Duration.ofDays(1))
                .classes("y");

        assertThat(data.layout().names()).containsExactly("x");
        assertThat(data.folds(3, 0)).map(this::span).containsExactly("0-1 3-5", "0-4 6-8", "0-7 9-11");
        assertThat(span(data.folds(3, 0).get(2).training().sample(0.9, 1).split(0.25, 2)))
                .isEqualTo("0-4 6-7");
        assertThatThrownBy(() -> data.folds(12, 0)).hasMessageContaining("13 different times");
        assertThatThrownBy(() -> data.folds(11, 0)).hasMessageContaining("leaves no training rows");
        assertThatThrownBy(() -> datasets.of(rows).times("day", 7)).hasMessageContaining("as a Duration");
        assertThatThrownBy(() -> datasets.of(rows.with("day", "nullif(x, 3)"))
                        .times("day")
                        .classes("y"))
                .hasMessageContaining("\"day\" is missing in a row");
    }

    @Test
    void manyDifferentTimesAreSplitAtTheirQuantilesAndMayBeAFeature() {
        Dataset data = datasets.of(
                        tables.sql("select 5999 - i as x, i as y, (x < 5000)::int as w from range(6000) t(i)"))
                .features("x")
                .weights("w")
                .times("x")
                .number("y");

        assertThat(data.folds(3, 0))
                .map(this::span)
                .containsExactly("0-1249 1250-2499", "0-2499 2500-3749", "0-3749 3750-4999");
    }

    public record Visit(int x, String patient, int y) {}

    @Test
    void groupsStayTogetherInFoldsAndNestedSplitsHoweverTheRowsArePartitioned() {
        List<Visit> visits = IntStream.range(0, 4000)
                .mapToObj(i -> new Visit(i % 1500, "p" + i % 1500, i % 11))
                .toList();
        Dataset one = datasets.of(tables.of(visits)).groups("patient").classes("y");
        Dataset many = datasets.withPartitionBytes(30_000)
                .of(tables.withPartitionBytes(50_000).of(visits))
                .groups("patient")
                .classes("y");

        assertThat(many.partitions()).hasSizeGreaterThan(2);
        assertThat(many.layout().texts()).isEmpty();
        Set<Integer> tested = new HashSet<>();
        for (int fold = 0; fold < 3; fold++) {
            Split outer = many.folds(3, 1).get(fold);
            Split inner = outer.training().sample(0.5, 2).split(0.2, 3);
            List<Integer> test = values(outer.test());
            assertThat(test).isEqualTo(values(one.folds(3, 1).get(fold).test())).hasSizeBetween(1330, 1337);
            assertThat(Collections.disjoint(Set.copyOf(test), values(outer.training())))
                    .isTrue();
            assertThat(Collections.disjoint(Set.copyOf(values(inner.test())), values(inner.training())))
                    .isTrue();
            assertThat(inner.test().count()).isBetween(265L, 270L);
            tested.addAll(test);
        }
        assertThat(tested).hasSize(1500);
    }

    @Test
    void aSearchByGroupDoesNotRewardALearnerThatRemembersTheGroups() {
        Table rows = tables.sql("select i % 20 as x, x % 2 as y from range(200) t(i)");
        Search search = Search.among(
                List.of(new Candidate("nearest", Prepare.steps(Prepare.scale()).then(NearestNeighbours.of(1)))));

        assertThat(session.compute(search.run(datasets.of(rows).classes("y")))
                        .best()
                        .score())
                .isOne();
        assertThat(session.compute(search.run(
                                datasets.of(rows).features("x").groups("x").classes("y")))
                        .best()
                        .score())
                .isLessThan(0.3);
    }

    @Test
    void learnersAreCrossValidatedWhereAClassHasOneRow() {
        Rows rows = Made.rows(150, 1, 1);
        Dataset data = Made.classes(session, rows, 2, row -> row[0] == rows.at(0, 0) ? "b" : row[0] > 0 ? "a" : "c");

        assertThat(List.<Learner>of(
                        Boosting.ofRounds(5),
                        Forest.ofTrees(3),
                        ClassWeights.balanced(NearestNeighbours.of(1)),
                        LogisticRegression.ofCost(1),
                        LinearSvm.ofCost(1),
                        Svm.rbf(),
                        Svm.rbf().withProbabilities()))
                .allSatisfy(learner -> assertThat(session.compute(CrossValidation.of(learner, data, 2))
                                .mean(Metric.ACCURACY))
                        .isGreaterThan(0.85));
    }

    @Test
    void rowsWithTheWeightZeroAreLeftOutButCountInTheRowNumbersOfErrors() {
        ArrayData rows = datasets.withPartitionBytes(50)
                .of(new double[][] {{Double.NaN}, {1}, {2}, {3}})
                .weights(0, 1, 0, 2);
        Dataset data = rows.classes("z", "a", "", "b");

        assertThat(values(data)).containsExactly(1, 3);
        assertThat(data.target().classes()).containsExactly("a", "b");
        assertThat(data.gap()).isEmpty();
        assertThatThrownBy(() -> rows.classes("a", "a", "b", "")).hasMessageContaining("missing in row 4");
        assertThatThrownBy(() -> rows.weights(0, 0, 0, 0).unlabelled()).hasMessageContaining("weight 0");
        assertThatThrownBy(() -> rows.weights(1, -1, 1, 1).unlabelled()).hasMessageContaining("-1.0 in row 2");
    }

    @Test
    void aGapBetweenTimesThatAreNumbersIsInTheirUnit() {
        TableData rows = datasets.of(tables.sql("select i as x, 10 * i as tick, i as y from range(20) t(i)"));

        assertThat(span(rows.times("tick", 30).number("y").split(0.25, 0))).isEqualTo("0-11 15-19");
    }

    @Test
    void theProbabilitiesOfAnSvmKeepAClassThatOccursOnlyEarlyOrInOneGroup() {
        TableData rows = datasets.of(tables.sql(
                        "select i, i // 30 as g, i < 30 as y, 6 * y::int + sin(i) as x from range(120) t(i)"))
                .features("x");
        for (Dataset data :
                List.of(rows.times("i").classes("y"), rows.groups("g").classes("y"))) {
            assertThat(session.compute(
                                    Evaluation.of(Svm.rbf().withProbabilities().fit(data), data))
                            .accuracy())
                    .isOne();
        }
    }

    @Test
    void aSplitThatMissesItsShareWarns() {
        Dataset data = datasets.of(tables.sql("select i as x, i as y, if(i < 900, i % 2, 2) as g from range(904) t(i)"))
                .groups("g")
                .number("y");

        assertThat(Warnings.during(() -> data.split(0.2, 1))).contains("sets 4 of 904 rows aside instead of 181");
        assertThat(Warnings.during(() -> data.split(0.5, 1))).doesNotContain("of 904 rows");
    }

    @Test
    void aFoldWithoutAClassHasNoRecallOfIt() {
        Dataset data = datasets.of(tables.sql("select i < 2 as y, 50 * y::int + sin(i) as x from range(60) t(i)"))
                .classes("y");

        CrossValidation folds = session.compute(CrossValidation.of(LogisticRegression.ofCost(1), data, 3));

        assertThat(folds.scores(Metric.recall("true"))).containsExactlyInAnyOrder(1.0, 1.0, Double.NaN);
        assertThat(Metric.recall("true").of(folds.pooled())).isOne();
        assertThat(session.compute(Search.grid(Space.of(LogisticRegression.ofCost(1)))
                                .withFolds(3)
                                .withMetric(Metric.f1("true"))
                                .run(data))
                        .best()
                        .scores())
                .containsExactly(1.0, 1.0);
    }

    @Test
    void anSvmIsNotConfidentOfLabelsThatOnlyItsGroupsExplain() {
        Split split = datasets.of(
                        tables.sql("select i // 10 as g, g + sin(i) / 100 as x, hash(g) % 2 as y from range(600) t(i)"))
                .groups("g")
                .classes("y")
                .split(0.3, 1);
        Model model = session.compute(Svm.rbf().withGamma(2).withProbabilities().fit(split.training()));

        assertThat(session.compute(Evaluation.of(model, split.test())).logLoss())
                .isLessThan(0.85);
    }

    @Test
    void anSvmWarnsIfItCalibratesOnRandomFolds() {
        Dataset data = datasets.of(tables.sql("select i, i < 30 as y, 6 * y::int + sin(i) as x from range(120) t(i)"))
                .times("i")
                .classes("y");

        assertThat(Warnings.during(
                        () -> session.compute(Svm.rbf().withProbabilities().fit(data))))
                .contains("calibrated on random folds");
    }
}
