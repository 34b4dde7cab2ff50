package io.akkord.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.array.Chunked;
import io.akkord.array.Create;
import io.akkord.bag.Bags;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predicted;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InferenceTest {

    private static final Layout A_AND_B = Layout.of(List.of("a", "b"), List.of());

    public record Point(String name, int b, double a) {}

    private final Session session = new InlineSession();
    private final Tables tables = Tables.in(session);
    private final Inference sums = Inference.of(session, Weighing.number(A_AND_B));
    private final Inference levels = Inference.of(session, Weighing.classes(A_AND_B));

    @AfterEach
    void close() {
        session.close();
    }

    @Test
    void aTableKeepsItsRowsInTheirOrderAndFeaturesAreFoundByName() {
        List<Point> points = IntStream.range(0, 300)
                .mapToObj(i -> new Point("p" + i, i, -0.5 * i))
                .toList();
        Table predicted = sums.predict(tables.withPartitionBytes(2000).of(points));

        assertThat(predicted.columns()).containsExactly("name", "b", "a", "prediction");
        assertThat(predicted.select("prediction").toList(Double.class))
                .isEqualTo(points.stream().map(point -> 1.5 * point.b()).toList());
    }

    @Test
    void manyRowsOfOnePartitionStayBesideTheirOwnPredictions() {
        Table predicted = sums.predict(tables.sql("select i as a, i % 7 as b, [i] as list from range(300000) t(i)"));

        assertThat(predicted.where("prediction = list[1] + 2 * b").count()).isEqualTo(300_000);
    }

    @Test
    void classesComeByNameWithTheirProbabilitiesAlsoForNoRows() {
        Table rows = tables.sql("select 1 as a, null::varchar as b");

        assertThat(levels.withProbabilities().predict(rows).rows())
                .hasToString("[{a=1, b=NULL, prediction=low, probability_high=0.25, probability_low=0.75}]");
        assertThat(levels.withProbabilities().predict(rows.where("a > 1")).rows())
                .isEmpty();
    }

    @Test
    void rowsThatDoNotFitAreRefused() {
        assertThatThrownBy(() -> sums.predict(tables.sql("select 1 as a, 2 as c")))
                .hasMessageContaining("no column \"b\"");
        assertThatThrownBy(() -> sums.predict(tables.sql("select 1 as a, date '2026-01-02' as b")))
                .hasMessageContaining("\"b\" is a DATE");
        assertThatThrownBy(() ->
                        sums.predict(tables.sql("select 1 as a, '12%' as b")).rows())
                .hasMessageContaining("strings, such as '12%'");
        assertThatThrownBy(() -> sums.predict(tables.sql("select 1 as a, 2 as b, 3 as prediction")))
                .hasMessageContaining("two columns");
        assertThatThrownBy(() -> sums.predict(Create.ones(4, 3))).hasMessageContaining("shape [3]");
        assertThatThrownBy(sums::withProbabilities).hasMessageContaining("predicts a number");
    }

    @Test
    void featuresWithoutNamesAreTheColumnsInTheirOrderIfThereAreNoOthers() {
        Inference unnamed = Inference.of(session, Weighing.number(Layout.ofShape(2)));

        assertThat(unnamed.byPosition()
                        .predict(tables.sql("select 10 as q, 1 as p"))
                        .rows())
                .hasToString("[{q=10, p=1, prediction=12.0}]");
        assertThat(unnamed.predict(tables.sql("select 10 as x1, 1 as x0")).rows())
                .hasToString("[{x1=10, x0=1, prediction=21.0}]");
        assertThatThrownBy(() -> unnamed.predict(tables.sql("select 1 as id, 2 as p, 3 as q")))
                .hasMessageContaining("there are 3 columns");
    }

    public static Model trained() {
        return Weighing.classes(A_AND_B);
    }

    @Test
    void anArrayInAnyChunksIsPredictedByAModelThatATaskGives() {
        Chunked rows = Create.arange(-4, 2, 1).reshape(3, 2).rechunk(2, 1);
        Inference later = Inference.of(session, Task.call(InferenceTest::trained));

        assertThat(sums.predict(rows).compute(session).doubles()).containsExactly(-10, -4, 2);
        assertThat(later.probabilities(rows).compute(session).doubles())
                .containsExactly(0.25, 0.75, 0.25, 0.75, 0.75, 0.25);
        assertThat(later.predictAsTable(rows).toList(String.class)).containsExactly("low", "low", "high");
    }

    @Test
    void eachRecordOfABagComesWithItsPrediction() {
        List<Point> points = List.of(new Point("up", 1, 0), new Point("down", -1, 1));

        assertThat(levels.predict(Bags.in(session).of(points, 3), Point.class).toList())
                .containsExactly(
                        new Predicted<>(points.get(0), "high", 0, List.of(0.75, 0.25)),
                        new Predicted<>(points.get(1), "low", 1, List.of(0.25, 0.75)));
    }

    @Test
    void imagesArePredictedAsTheyAreLearntFrom(@TempDir Path folder) throws IOException {
        DatasetsTest.image(folder.resolve("b/white.png"), 0xffffff, 0xffffff);
        DatasetsTest.image(folder.resolve("a.png"), 0, 0);
        Inference grey = Inference.of(session, Weighing.number(Layout.ofShape(1, 1, 1)));

        assertThat(grey.predictImages(folder.toString()).rows())
                .hasToString("[{file=%s/a.png, prediction=0.0}, {file=%s/b/white.png, prediction=1.0}]"
                        .formatted(folder, folder));
        assertThatThrownBy(() -> sums.predictImages(folder.toString())).hasMessageContaining("are not images");
    }

    @Test
    void columnsAreNotTakenByPositionUnasked() {
        Model model = Weighing.number(Layout.ofShape(2));
        Table table = tables.sql("select 10 as q, 1 as p, 5 as y");
        Dataset test = Datasets.in(session).of(table).number("y");

        assertThatThrownBy(() -> Inference.of(session, model).predict(table.select("q", "p")))
                .hasMessageContainingAll("order of the columns q, p", "byPosition");
        assertThatThrownBy(() -> session.compute(Evaluation.of(model, test)))
                .hasMessageContaining("order of the columns q, p");
    }
}
