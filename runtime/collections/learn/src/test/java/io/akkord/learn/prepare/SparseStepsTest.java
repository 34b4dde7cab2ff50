package io.akkord.learn.prepare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.inline.InlineSession;
import io.akkord.execution.value.ValueCodec;
import io.akkord.learn.Models;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.SparseIndex;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.Transform;
import io.akkord.learn.data.internal.Intake;
import io.akkord.learn.linear.LinearModel;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.internal.fitted.Moments;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SparseStepsTest {

    private static final int COUNT = 1000;
    private static final Rows RAW = new Rows(
            COUNT,
            2,
            IntStream.range(0, 2 * COUNT)
                    .mapToDouble(at -> at % 14 == 0 ? Double.NaN : 1e6 + at % 11)
                    .toArray(),
            List.of(
                    IntStream.range(0, COUNT).mapToObj(i -> "zip" + i % 200).toList(),
                    IntStream.range(0, COUNT)
                            .mapToObj(i -> "good good word" + i % 300)
                            .toList()));

    private final Session session = new InlineSession();

    /** A user's step, which knows nothing of sparse rows. */
    record Dense(Layout layout) implements Transform {
        @Override
        public Rows apply(Rows rows) {
            assertThat(rows.isSparse()).isFalse();
            return rows;
        }
    }

    private Dataset prepared(Layout layout, Rows rows, Preparation... steps) {
        Dataset data = new Intake(session, layout, Target.NONE)
                .given(rows.slices(rows.count() / 2).map(Examples::unlabelled).toList());
        for (Preparation step : steps) {
            data = data.with(session.compute(step.fit(data)));
        }
        return data;
    }

    private Dataset prepared(Preparation... steps) {
        return prepared(Layout.of(List.of("age", "income"), List.of("zip", "note")), RAW, steps);
    }

    private Rows sparse(Dataset data) {
        return Examples.joined(session.compute(data.sparseTasks())).rows();
    }

    @Test
    void categoriesAndWordsStaySparseThroughImputationAndScaling() {
        Dataset data = prepared(Prepare.oneHot("zip"), Prepare.words("note"), Prepare.impute(), Prepare.scale());
        Rows dense = RAW;
        for (Transform step : data.transforms()) {
            dense = step.apply(dense);
        }

        assertThat(sparse(data).values().length).isLessThanOrEqualTo(5 * COUNT);
        assertThat(data.bytes()).isLessThan(150L * COUNT);
        assertThat(sparse(data).numbers()).isEqualTo(dense.numbers());
        Moments moments = Moments.of(Examples.unlabelled(dense));
        assertThat(moments.means()[1]).isCloseTo(0, within(1e-6));
        assertThat(moments.squares()[2] / COUNT).isCloseTo(1, within(1e-9));
    }

    @Test
    void stepsAndLearnersOfUsersGetDenseRows() {
        Dataset data = prepared(Prepare.oneHot("zip"));

        assertThat(session.compute(data.whole()).rows().isSparse()).isFalse();
        assertThat(sparse(data.with(new Dense(data.layout()))).numbers())
                .isEqualTo(sparse(data).numbers());
    }

    @Test
    void aStepForChosenColumnsLeavesTheOthersAsTheyAre() {
        Dataset data = prepared(Prepare.impute("age"), Prepare.scale("age"));

        assertThat(sparse(data).row(0)).containsExactly(new double[] {0, 1e6 + 1}, within(1e-6));
        assertThat(data.gap()).isEmpty();
        assertThat(prepared(Prepare.impute("income")).gap()).isPresent();
        assertThatThrownBy(() -> prepared(Prepare.scale("zip"))).hasMessageContaining("\"zip\" is a string");
    }

    @Test
    void tfIdfHasTheValuesOfScikitLearn() {
        Rows notes = new Rows(
                4, 1, new double[] {7, 0, 0, 0}, List.of(List.of("Good tea, good jam", "bad tea", "", "a tea")));
        Dataset data = prepared(Layout.of(List.of("stars"), List.of("note")), notes, Prepare.tfIdf("note"));

        assertThat(sparse(data).row(0))
                .containsExactly(
                        new double[] {7, 0.0, 0.8600730343174231, 0.43003651715871155, 0.27448673838643983},
                        within(1e-12));
        assertThat(sparse(data).row(2)).containsOnly(0);
    }

    @Test
    void anIndexWithColumnsOutOfOrderIsRefused() {
        Optional<SparseIndex> index = Optional.of(new SparseIndex(new int[] {0, 2}, new int[] {1, 0}));

        assertThatThrownBy(() -> new Rows(1, 2, new double[2], List.of(), index))
                .hasMessageContaining("ascending columns");
    }

    @Test
    void denseAndSparseRowsTravelInOneValue() {
        Rows sparse = sparse(prepared(Prepare.oneHot("zip"))).pick(new int[] {1, 2});
        List<Rows> both = List.of(sparse.dense(), sparse, sparse.dense(), sparse);
        ValueCodec codec = new ValueCodec(AllowList.everything(), getClass().getClassLoader());

        assertThat(codec.decode(codec.encode(both))).usingRecursiveComparison().isEqualTo(both);
    }

    @Test
    void tfIdfAndStepsForChosenColumnsAreSavedWithTheirModel(@TempDir Path folder) {
        Dataset data = prepared(
                Prepare.impute("age"),
                Prepare.scale("income"),
                Prepare.oneHot("zip"),
                Prepare.tfIdf("note").withVocabulary(100));
        Model model = new PreparedModel(
                data.stored(),
                data.transforms(),
                new LinearModel(
                        data.layout(),
                        Target.number("y"),
                        Made.rows(1, data.layout().width(), 1).numbers(),
                        new double[1],
                        false));

        Model loaded = Models.load(Models.save(model, folder.toString()));

        assertThat(data.layout().width()).isEqualTo(2 + 200 + 100);
        assertThat(loaded.predict(RAW).values()).isEqualTo(model.predict(RAW).values());
    }
}
