package io.akkord.learn.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.Inference;
import io.akkord.learn.Models;
import io.akkord.learn.data.Rows;
import io.akkord.learn.model.Model;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files are written by {@code skl2onnx_exports.py}. */
class ScikitLearnExportsTest {
    private static final String FILES = "src/test/resources/skl2onnx/";

    @TempDir
    Path folder;

    private final Session session = new InlineSession();

    @AfterEach
    void close() {
        session.close();
    }

    @BeforeAll
    static void assumeOnnxRuntime() {
        OnnxModelTest.assumeOnnxRuntime();
    }

    private static OnnxModel load(String name) {
        return (OnnxModel) Models.load(FILES + name + ".onnx");
    }

    private static Rows person(double age, double rooms, String town) {
        return new Rows(1, 2, new double[] {age, rooms}, List.of(List.of(town)));
    }

    @Test
    void savedExportsGiveTheLabelsAndProbabilitiesOfScikitLearn() {
        for (String name : List.of(
                "integers",
                "doubles",
                "no-zipmap",
                "svc",
                "linear-svc",
                "one-vs-one",
                "k-means",
                "outliers",
                "boosting",
                "imputer",
                "columns",
                "spellings",
                "text")) {
            Model model =
                    Models.load(Models.save(load(name), folder.resolve(name).toString()));
            Table rows = Tables.in(session).onGuess(guess -> {}).csv(FILES + name + ".csv");
            Inference inference = Inference.of(session, model);
            Table predicted = rows.columns().contains("first")
                    ? inference
                            .withProbabilities()
                            .predict(rows)
                            .where("abs(\"first\" - \"probability_"
                                    + model.target().classes().get(0) + "\") < 1e-5")
                    : inference.predict(rows);
            assertThat(predicted.where("prediction = expected::varchar").count())
                    .as(name)
                    .isEqualTo(8);
        }
    }

    @Test
    void marginsAndDistancesAreNotProbabilities() {
        for (String name : List.of("svc", "linear-svc", "k-means")) {
            assertThat(load(name).predict(Rows.of(new double[2])).hasProbabilities())
                    .as(name)
                    .isFalse();
        }
    }

    @Test
    void classesAndFeaturesCanBeRenamed() {
        Model model =
                load("columns").withClasses(List.of("A", "C", "B")).withFeatures(List.of("years", "size", "home town"));
        assertThat(model.layout().texts()).containsExactly("home town");
        assertThat(model.predict(person(Double.NaN, 0, "Ulm")).label(0)).isEqualTo("C");
    }

    @Test
    void aValueThatWouldGiveAWrongPredictionIsRefusedByItsFeature() {
        Rows gap = Rows.of(new double[] {Double.NaN, 1});
        for (String name : List.of("svc", "imputer")) {
            assertThatThrownBy(() -> load(name).predict(gap))
                    .hasMessageContaining("\"x0\" is missing in a row, and the ONNX model does not fill it in");
        }
        assertThatThrownBy(() -> load("tree").predict(gap)).hasMessageContaining("where these trees send missing");
        Model columns = load("columns");
        assertThatThrownBy(() -> columns.predict(person(1, Double.NaN, "Ulm")))
                .hasMessageContaining("\"rooms\" is missing");
        assertThatThrownBy(() -> columns.predict(person(1, 1.5, "Ulm"))).hasMessageContaining("\"rooms\" is 1.5");
        assertThatThrownBy(() -> columns.predict(person(1, 1, "Rome"))).hasMessageContaining("a category that");
        assertThatThrownBy(() -> columns.predict(person(1, 1, Character.toString(0x1F3E0))))
                .hasMessageContaining("\"town\" has the character U+1F3E0");
    }

    @Test
    void severalTargetsAreNotMistakenForClasses() {
        assertThatThrownBy(() -> load("two-targets")).hasMessageContaining("a regressor with several targets");
    }

    @Test
    void aSoftmaxIsNotAppliedToProbabilitiesOrDistances() {
        Rows row = Rows.of(new double[] {3, 3});

        assertThat(load("integers").withSoftmax().predict(row).probability(0, "5"))
                .isGreaterThan(0.99);
        assertThat(load("k-means").withSoftmax().predict(row).hasProbabilities())
                .isFalse();
    }
}
