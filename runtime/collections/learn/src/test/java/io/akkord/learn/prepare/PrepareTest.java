package io.akkord.learn.prepare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.Python;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.Transform;
import io.akkord.learn.data.internal.Intake;
import io.akkord.learn.model.Model;
import io.akkord.learn.tree.Boosting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

class PrepareTest {

    private static final Layout LAYOUT = Layout.of(List.of("far", "gappy", "same", "floor"), List.of("city", "note"));
    private static final List<String> WORDS =
            List.of("Tea", "tea,", "für", "a", "ÉTÉ", "x_1", "42", "it's", "jam!", "", "rare");

    private final Session session = new InlineSession();

    @AfterEach
    void close() {
        session.close();
    }

    /** With more cities and floors the higher the seed is. */
    private static Rows rows(int count, int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        double[][] numbers = Stream.generate(() -> new double[] {
                    1e9 + random.nextDouble(),
                    random.nextInt(4) == 0 ? Double.NaN : random.nextDouble(),
                    0.1,
                    random.nextInt(2 + seed)
                })
                .limit(count)
                .toArray(double[][]::new);
        List<String> cities = Stream.generate(
                        () -> List.of("Ulm", "", "Bonn", "Aalen").get(random.nextInt(2 + seed)))
                .limit(count)
                .toList();
        List<String> notes = Stream.generate(() -> random.ints(random.nextInt(6), 0, WORDS.size())
                        .mapToObj(WORDS::get)
                        .collect(Collectors.joining(" ")))
                .limit(count)
                .toList();
        return new Rows(count, 4, Rows.of(numbers).numbers(), List.of(cities, notes));
    }

    private Dataset dataset(Layout layout, Examples... partitions) {
        return new Intake(session, layout, Target.NONE).given(List.of(partitions));
    }

    private static Rows leniently(Dataset data, Rows fresh) {
        Rows rows = fresh;
        for (Transform step : data.transforms()) {
            rows = step.allowingUnknownCategories().apply(rows);
        }
        return rows;
    }

    private Dataset prepared(Dataset data, Preparation... steps) {
        for (Preparation step : steps) {
            data = data.with(session.compute(step.fit(data)));
        }
        return data;
    }

    private static Path written(Path file, Rows rows) throws IOException {
        return Files.write(
                file,
                IntStream.range(0, rows.count())
                        .mapToObj(row -> Stream.concat(
                                        DoubleStream.of(rows.row(row)).mapToObj(Double::toString),
                                        rows.texts().stream().map(column -> column.get(row)))
                                .collect(Collectors.joining("\t")))
                        .toList());
    }

    @Test
    void newRowsArePreparedAsScikitLearnDoes(@TempDir Path folder) throws IOException, InterruptedException {
        Rows training = rows(200, 1);
        Rows fresh = rows(30, 2);
        Dataset data = prepared(
                dataset(LAYOUT, training.slices(19).map(Examples::unlabelled).toArray(Examples[]::new)),
                Prepare.oneHot("city", "floor"),
                Prepare.words("note").withVocabulary(20),
                Prepare.impute(),
                Prepare.scale());

        List<String> expected = Python.run(
                "prepare.py", written(folder.resolve("training"), training), written(folder.resolve("fresh"), fresh));

        assertThat(leniently(data, fresh).numbers())
                .containsExactly(
                        expected.stream().mapToDouble(Double::parseDouble).toArray(), within(1e-5));
    }

    @Test
    void categoriesAndWordsAreThoseOfTheTrainingAndOthersCountAsNone() {
        Layout layout = Layout.of(List.of("floor"), List.of("note"));
        Rows training =
                new Rows(3, 1, new double[] {2, Double.NaN, 0.5}, List.of(List.of("Tea, tea", "jam and bread", "")));
        Dataset data = prepared(
                dataset(layout, Examples.unlabelled(training)),
                Prepare.words("note").withVocabulary(2),
                Prepare.oneHot("floor"));

        assertThat(data.layout())
                .isEqualTo(Layout.of(List.of("note:and", "note:tea", "floor=", "floor=0.5", "floor=2"), List.of()));
        Rows fresh = new Rows(2, 1, new double[] {7, 2}, List.of(List.of("TEA for two, tea", "jam")));
        assertThat(leniently(data, fresh).numbers()).containsExactly(0, 2, 0, 0, 0, 0, 0, 0, 0, 1);
    }

    @Test
    void anAccentIsTheSameWhetherItIsPartOfItsLetterOrFollowsIt() {
        Rows rows = new Rows(2, 0, new double[0], List.of(List.of("K\u00f6ln", "Ko\u0308ln")));
        Dataset data = dataset(Layout.of(List.of(), List.of("city")), Examples.unlabelled(rows));

        for (Preparation step : List.of(Prepare.oneHot("city"), Prepare.words("city"))) {
            assertThat(session.compute(prepared(data, step).whole()).rows().numbers())
                    .containsExactly(1, 1);
        }
    }

    @Test
    void aRowCountsByItsWeightAndAFeatureWithoutAnyValueBecomesZero() {
        Examples weighted = Examples.unlabelled(Rows.of(new double[] {0, Double.NaN}, new double[] {5, Double.NaN}))
                .weighted(new double[] {4, 1});
        Dataset data = prepared(dataset(Layout.ofShape(2), weighted), Prepare.scale(), Prepare.impute());

        assertThat(data.gap()).isEmpty();
        assertThat(session.compute(data.whole()).rows().numbers())
                .containsExactly(new double[] {-0.5, 0, 2, 0}, within(1e-12));
    }

    @Test
    void whatCannotBePreparedIsRefused() {
        Dataset data = dataset(LAYOUT, Examples.unlabelled(rows(20, 1)));

        assertThatThrownBy(() -> Prepare.oneHot("town").fit(data))
                .hasMessageContaining("no feature \"town\"; there are [city,");
        assertThatThrownBy(() -> Prepare.words("floor").fit(data)).hasMessageContaining("\"floor\" is a number");
        assertThatThrownBy(() -> Prepare.oneHot("city", "city")).hasMessageContaining("each once");
        assertThatThrownBy(() -> prepared(data, Prepare.oneHot("far").withMostCategories(19)))
                .hasMessageContaining("\"far\" has more than 19 different values");
    }

    @Test
    @EnabledIf(
            value = "io.akkord.learn.tree.internal.lightgbm.NativeLibrary#loads",
            disabledReason = "LightGBM lacks OpenMP")
    void aVocabularyMayBeLargerThanWhatAGrowthMayReturn() {
        List<String> notes = IntStream.range(0, 20)
                .mapToObj(row -> IntStream.range(0, 1000)
                        .mapToObj(i -> "a_rather_long_word_" + row + "_" + i)
                        .collect(Collectors.joining(" ")))
                .toList();
        Rows rows = new Rows(20, 0, new double[0], List.of(notes));
        Dataset data = new Intake(session, Layout.of(List.of(), List.of("note")), Target.number("y"))
                .given(List.of(Examples.ofNumbers(rows, Made.rows(20, 1, 1).numbers())));

        Model model = session.compute(Prepare.steps(Prepare.words("note").withVocabulary(20_000), Prepare.scale())
                .then(Boosting.ofRounds(1))
                .fit(data));

        assertThat(model.predict(Rows.joined(Collections.nCopies(11, rows))).count())
                .isEqualTo(220);
    }
}
