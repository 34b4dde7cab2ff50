package io.akkord.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.bag.Bags;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.Transform;
import io.akkord.learn.data.internal.Intake;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.evaluate.Metric;
import io.akkord.learn.evaluate.PermutationImportance;
import io.akkord.learn.internal.convert.LabelMatch;
import io.akkord.learn.linear.LinearRegression;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.Dates;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.prepare.internal.PrepareAccess;
import io.akkord.learn.prepare.internal.fitted.Feature;
import io.akkord.learn.prepare.internal.fitted.Indicators;
import io.akkord.learn.tree.Forest;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MatchingTest {

    private final Session session = new InlineSession();
    private final Tables tables = Tables.in(session).onGuess(guess -> {});
    private final Datasets datasets = Datasets.in(session);

    @AfterEach
    void close() {
        session.close();
    }

    @TempDir
    Path folder;

    private Table csv(String text) throws IOException {
        return tables.csv(Files.writeString(Files.createTempFile(folder, "rows", ".csv"), text)
                .toString());
    }

    /** Predicts the position of the category, from 1, and 0 for an unseen one. */
    private static Model coding(String... sorted) {
        Layout raw = Layout.of(List.of(), List.of("code"));
        Transform step = new Indicators(raw, List.of(Feature.of(raw, "code")), List.of(List.of(sorted)), false);
        return PrepareAccess.INSTANCE.preparedModelOf(raw, step, Weighing.number(step.layout()));
    }

    private List<Double> predicted(Model model, Table rows) {
        return Inference.of(session, model).predict(rows).select("prediction").toList(Double.class);
    }

    private Evaluation evaluated(Model model, Dataset rows) {
        return session.compute(Evaluation.of(model, rows));
    }

    @Test
    void aRowIsPredictedAlikeWhetherItsColumnIsGuessedAsBooleanOrAsText() throws IOException {
        Model model = coding("False", "NA", "True", "Unknown");
        String rows = "y,code\n3,True\n1,FALSE\n2,NA\n";
        Table booleans = csv(rows).where("y > 0").select("code", "y");

        assertThat(booleans.schema().get(0).type()).isEqualTo("BOOLEAN");
        assertThat(predicted(model, booleans)).containsExactly(3.0, 1.0, 2.0);
        assertThat(predicted(model, csv(rows + "4,Unknown\n"))).containsExactly(3.0, 1.0, 2.0, 4.0);
        assertThat(evaluated(model, datasets.of(booleans).number("y")).mae()).isZero();
    }

    @Test
    void aValueWhoseSpellingIsLostIsRefusedUnlessOnlyOneCategoryCanBeMeant() {
        Table seven = tables.sql("select 7 as code");
        assertThat(predicted(coding("007", "7", "x"), seven)).containsExactly(2.0);
        assertThatThrownBy(() -> predicted(coding("007", "x"), seven)).hasMessageContaining("may stand for '007'");
        assertThatThrownBy(() -> predicted(coding("TRUE", "True"), tables.sql("select true as code")))
                .hasMessageContaining("'TRUE' or 'True'");
        for (String value : List.of("1.5", "date '2026-01-02'")) {
            Table rows = tables.sql("select 1 as y, " + value + " as code");
            Model model = coding("1.50", "2.1.2026");
            assertThatThrownBy(() -> predicted(model, rows)).hasMessageContaining("types = {'code': 'VARCHAR'}");
            assertThatThrownBy(() -> evaluated(model, datasets.of(rows).number("y")))
                    .hasMessageContaining("types = {'code': 'VARCHAR'}");
        }
    }

    @Test
    void textsBecomeTheNumbersThatAModelTakes() {
        Model model = Weighing.number(Layout.of(List.of("a"), List.of()));
        Table rows = tables.sql(
                "from (values ('007', 7), ('True', 1), ('no', 0), ('NA', -1), (null, -1), ('1.50', 1.5)) t(A, y)");

        assertThat(predicted(model, rows)).containsExactly(7.0, 1.0, 0.0, -1.0, -1.0, 1.5);
        assertThat(evaluated(model, datasets.of(rows).number("y")).mae()).isZero();
    }

    @Test
    void labelsThatWereReadAsBooleansOrNumbersAreTheModelsClasses() {
        Model model = new Weighing(Layout.ofShape(1), new Target(Target.Kind.CLASSES, "y", List.of("True", "Unknown")));

        assertThat(evaluated(model, datasets.of(new double[][] {{1}}).classes("true"))
                        .accuracy())
                .isOne();
        assertThat(LabelMatch.of(List.of("1.50", "x"), List.of("1.5", "2"))).containsExactly("1.50", "2");
        assertThat(LabelMatch.of(List.of("1.1", "x"), List.of("1.10", "x"))).containsExactly("1.10", "x");
        assertThatThrownBy(() -> LabelMatch.of(List.of("TRUE", "True"), List.of("true")))
                .hasMessageContaining("may be any of");
    }

    @Test
    void testRowsMayHaveFurtherColumnsInAnyOrderAndConstantLabelsButTrainingRowsMayNot() {
        Model model = Weighing.number(Layout.of(List.of("a", "b"), List.of()));
        Dataset constant = datasets.of(new double[][] {{9, 1, 3}, {8, 2, 1}})
                .names("id", "b", "a")
                .number(5, 5);

        assertThat(evaluated(model, constant).mae()).isZero();
        assertThat(session.compute(PermutationImportance.by(Metric.MAE).of(Task.literal(model), constant)))
                .containsEntry("id", 0.0);
        assertThatThrownBy(() -> LinearRegression.ordinary().fit(constant)).hasMessageContaining("is 5.0 in every row");
        assertThatThrownBy(() ->
                        Forest.ofTrees(1).fit(datasets.of(new double[2][1]).classes("a", "a")))
                .hasMessageContaining("is \"a\" in every row");
        assertThatThrownBy(() -> evaluated(
                        model, datasets.of(new double[1][1]).names("a").number(1)))
                .hasMessageContaining("no column \"b\"");
    }

    @Test
    void aMissingValueIsReportedWithItsRow() {
        Model model = session.compute(LinearRegression.ordinary()
                .fit(datasets.of(new double[][] {{1}, {2}}).names("fare").number(1, 2)));
        Table rows = tables.sql("select i as id, nullif(i, 43) as fare, 1 as y from range(100) t(i)");

        assertThatThrownBy(() -> predicted(model, rows)).hasMessageContaining("the row has id=43, fare=NULL");
        assertThatThrownBy(() -> evaluated(model, datasets.of(rows).number("y")))
                .hasMessageContaining("the row has id=43");
    }

    public record Order(LocalDate ordered) {}

    @Test
    void aSavedModelTakesDatesAsDatesTimestampsOrTextsButNotAsNumbers() {
        Table days =
                tables.sql("select date '2026-01-01' + i::int as ordered, isodow(ordered) as y from range(90) t(i)");
        Model fitted = session.compute(Prepare.steps(Prepare.dates("ordered"))
                .then(LinearRegression.ordinary())
                .fit(datasets.of(days).number("y")));
        Model model = Models.load(Models.save(fitted, folder.resolve("model").toString()));

        for (String friday : List.of("timestamp_ns '2026-01-02'", "'2.1.2026'")) {
            assertThat(predicted(model, tables.sql("select " + friday + " as ordered"))
                            .get(0))
                    .isCloseTo(5, within(1e-6));
        }
        assertThat(Inference.of(session, model)
                        .predict(Bags.in(session).of(List.of(new Order(LocalDate.of(2026, 1, 4))), 1), Order.class)
                        .toList()
                        .get(0)
                        .value())
                .isCloseTo(7, within(1e-6));
        assertThatThrownBy(() -> predicted(model, tables.sql("select 20260102 as ordered")))
                .hasMessageContaining("takes it as a DATE");
        assertThatThrownBy(() -> predicted(model, tables.sql("select date 'infinity' as ordered")))
                .hasMessageContaining("is Infinity");
    }

    @Test
    void aTimeZoneShiftsTimestampsButNotDatesOrTimes() {
        Dataset data = datasets.of(
                        tables.sql(
                                "from (values (date '1970-01-02', timestamptz '1970-01-01 03:00:00.5+02', time '10:30:00'), (null, null, null)) t(d, s, t)"))
                .unlabelled();
        Dates dates = Prepare.dates("d", "s", "t").withZone(ZoneId.of("America/New_York"));

        Rows rows = session.compute(data.with(session.compute(dates.fit(data))).whole())
                .rows();

        assertThat(rows.row(0))
                .containsExactly(1970, 1, 2, 5, 2, 86400, 1969, 12, 31, 3, 365, 20, 3600.5, 10, 30, 37800);
        assertThat(DoubleStream.of(rows.row(1))).allMatch(value -> value.isNaN());
        assertThatThrownBy(() ->
                        dates.fit(data.with(session.compute(Prepare.scale().fit(data)))))
                .hasMessageContaining("put Prepare.dates first");
    }

    @Test
    void sparseRowsAreEvaluatedAndShuffledLikeDenseOnes() {
        double[] codes = IntStream.range(0, 64).asDoubleStream().toArray();
        Dataset raw = Made.of(session, Target.number("y"), Examples.ofNumbers(Rows.of(64, 1, codes), codes), 1);
        Dataset sparse = raw.with(session.compute(Prepare.oneHot("x0").fit(raw)));
        Dataset dense =
                new Intake(session, sparse.layout(), sparse.target()).given(List.of(session.compute(sparse.whole())));
        Task<Model> model = Task.literal(Weighing.number(Layout.of(List.of("x0=9", "x0=3"), List.of())));
        PermutationImportance importance = PermutationImportance.by(Metric.RMSE).withRepeats(1);

        assertThat(sparse.isSparse()).isTrue();
        assertThat(session.compute(importance.of(model, sparse)))
                .isEqualTo(session.compute(importance.of(model, dense)))
                .doesNotContainEntry("x0=9", 0.0);
    }

    @Test
    void aFractionIsTheSameCategoryAsAFloatAndAsADouble() {
        List<Dataset> both = Stream.of("float", "double")
                .map(type -> datasets.of(tables.sql("select (i / 10)::" + type + " as x, i as y from range(1, 4) t(i)"))
                        .number("y"))
                .toList();
        for (int i = 0; i < 2; i++) {
            Task<Model> model = Prepare.steps(Prepare.oneHot("x"))
                    .then(LinearRegression.ridge(1e-6))
                    .fit(both.get(i));

            assertThat(session.compute(Evaluation.of(model, both.get(1 - i))).mae())
                    .isLessThan(0.01);
        }
    }

    @Test
    void wordsAreFoundInAColumnThatWasReadAsBooleans() throws IOException {
        Task<Model> model = Prepare.steps(Prepare.words("c"))
                .then(LinearRegression.ridge(1e-6))
                .fit(datasets.of(csv("y,c\n900,true\n300,false\n0,other\n")).number("y"));

        assertThat(session.compute(Evaluation.of(
                                model, datasets.of(csv("y,c\n900,true\n")).number("y")))
                        .mae())
                .isLessThan(0.01);
    }

    @Test
    void labelsMatchAsFloatsAndWithBlanksAroundThem() {
        assertThat(LabelMatch.of(List.of("0.100000001490116", "1"), List.of("0.1", "0.2")))
                .containsExactly("0.100000001490116", "0.2");
        assertThat(LabelMatch.of(List.of("a  ", "b", " "), List.of("a", " b", "")))
                .containsExactly("a  ", "b", "");
    }
}
