package io.akkord.learn.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.data.internal.Intake;
import io.akkord.learn.data.internal.Shuffle;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DatasetTest {

    private final Session session = new InlineSession();

    @AfterEach
    void close() {
        session.close();
    }

    /** Each row is its own number; they are sorted by class, which have 70, 25 and 8 rows. */
    private Dataset numbered(int partitions) {
        Rows rows = Rows.of(103, 1, IntStream.range(0, 103).asDoubleStream().toArray());
        return Made.classes(session, rows, partitions, row -> row[0] < 70 ? "10" : row[0] < 95 ? "9" : "200");
    }

    private List<Double> numbersOf(Task<Examples> examples) {
        return DoubleStream.of(session.compute(examples).rows().numbers())
                .boxed()
                .toList();
    }

    @Test
    void classesThatAreNumbersAreInTheOrderOfTheirValuesInEveryPartition() {
        Dataset data = numbered(4);
        assertThat(data.target().classes()).containsExactly("9", "10", "200");
        assertThat(data.counts()).containsExactly(25L, 70L, 8L);
        Examples all = session.compute(data.whole());
        assertThat(IntStream.of(0, 70, 102).map(all::stratum)).containsExactly(1, 0, 2);
    }

    @Test
    void aSplitKeepsProportionsAndDoesNotDependOnPartitions() {
        Split split = numbered(5).split(0.2, 7);
        assertThat(split.test().counts()).containsExactly(5L, 14L, 2L);
        List<Double> test = numbersOf(split.test().whole());
        assertThat(numbersOf(split.training().whole())).hasSize(82).doesNotContainAnyElementsOf(test);
        assertThat(numbersOf(numbered(1).split(0.2, 7).test().whole())).isEqualTo(test);
        assertThat(numbersOf(numbered(1).split(0.2, 8).test().whole())).isNotEqualTo(test);
    }

    @Test
    void eachRowOfATrainingIsInTheTestOfOneOfItsFolds() {
        Dataset training = numbered(3).split(0.2, 1).training();
        for (int folds : new int[] {2, 5, 9}) {
            List<Double> tested = new ArrayList<>();
            for (Split fold : training.folds(folds, 2)) {
                assertThat(fold.test().count()).isBetween(82L / folds, 82L / folds + 1);
                assertThat(fold.training().counts()).doesNotContain(0L);
                List<Double> test = numbersOf(fold.test().whole());
                assertThat(numbersOf(fold.training().whole()))
                        .hasSize(82 - test.size())
                        .doesNotContainAnyElementsOf(test);
                tested.addAll(test);
            }
            assertThat(tested).containsExactlyInAnyOrderElementsOf(numbersOf(training.whole()));
        }
    }

    @Test
    void aLargerSampleHasAllRowsOfASmallerOneAndEachClass() {
        Dataset data = numbered(3);
        assertThat(data.sample(0.01, 3).counts()).containsExactly(1L, 1L, 1L);
        assertThat(numbersOf(data.sample(0.5, 3).whole()))
                .containsAll(numbersOf(data.sample(0.25, 3).whole()));
    }

    @Test
    void sortedRowsAreDealtSoThatEachPileHasEachClass() {
        List<Examples> piles = session.compute(numbered(4).dealt(4, 5));
        assertThat(piles).allSatisfy(pile -> {
            assertThat(pile.count()).isBetween(25, 26);
            assertThat(DoubleStream.of(pile.labels()).filter(label -> label == 2))
                    .hasSize(2);
        });
        assertThat(Examples.joined(piles).rows().numbers()).hasSize(103).doesNotHaveDuplicates();
    }

    @Test
    void aShuffleGivesEachNumberAPlaceOfItsOwn() {
        for (int count : new int[] {1, 2, 3, 16, 17, 1000, 4097}) {
            Shuffle shuffle = new Shuffle(count, count);
            assertThat(LongStream.range(0, count).map(shuffle::place).sorted().toArray())
                    .isEqualTo(LongStream.range(0, count).toArray());
        }
    }

    public static Task<Integer> countOfFirstFold(Dataset data) {
        return data.folds(2, 1).get(0).test().whole().map(Examples::count);
    }

    @Test
    void aTaskReadsADatasetInTheTasksThatItReturns() {
        assertThat(session.compute(Task.literal(numbered(3)).flatMap(DatasetTest::countOfFirstFold)))
                .isEqualTo(52);
    }

    public static Examples labelled(double first, double second) {
        return Examples.ofNumbers(Made.rows(2, 3, 1), new double[] {first, second});
    }

    private Dataset computed(double... labels) {
        return new Intake(session, Layout.ofShape(3), Target.number("price"))
                .computed(
                        "prices",
                        List.of(
                                Task.call(DatasetTest::labelled, labels[0], labels[1]),
                                Task.call(DatasetTest::labelled, labels[2], labels[3])));
    }

    @Test
    void missingLabelsAreRefusedAndTheNameIsFreeForMendedOnes() {
        assertThatThrownBy(() -> computed(1, 2, 3, Double.NaN))
                .hasMessage("the label \"price\" is missing in row 4; leave such rows out");

        assertThat(session.compute(computed(1, 2, 3, 4).whole()).labels()).containsExactly(1, 2, 3, 4);
    }

    @Test
    void aDatasetWhoseNameWasGivenToOtherRowsDoesNotReadThose() {
        Dataset first = computed(1, 2, 3, 4);
        first.delete(session);
        computed(1, 2, 3, 5);
        assertThatThrownBy(() -> session.compute(first.whole())).hasStackTraceContaining("holds other rows");
    }

    @Test
    void aMissingNumberIsNamedToWhoeverNeedsItAndAnInfiniteOneAtOnce() {
        Rows rows = Made.rows(10, 3, 1);
        rows.numbers()[7 * 3 + 1] = Double.NaN;
        Dataset data = Made.numbers(session, rows, 3, row -> row[0]);
        assertThatThrownBy(() -> data.neededBy("k-means").everyValue())
                .hasMessage("k-means needs data without missing values, but \"x1\" is missing in row 8; fit it after"
                        + " Prepare.impute()");
        rows.numbers()[2] = Double.NEGATIVE_INFINITY;
        assertThatThrownBy(() -> Made.numbers(session, rows, 3, row -> row[0]))
                .hasMessage("\"x2\" is infinite in row 1; give finite numbers");
    }
}
