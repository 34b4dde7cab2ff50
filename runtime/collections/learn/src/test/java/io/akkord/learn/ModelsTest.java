package io.akkord.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.sun.net.httpserver.HttpServer;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.execution.inline.InlineSession;
import io.akkord.image.feature.Feature;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Made;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.Intake;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.prepare.Steps;
import io.akkord.learn.tree.Boosting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@EnabledIf(
        value = "io.akkord.learn.tree.internal.lightgbm.NativeLibrary#loads",
        disabledReason = "LightGBM lacks OpenMP")
class ModelsTest {

    private static final Rows ROWS = rows();
    private static final Model PREPARED = trained(
            Prepare.steps(Prepare.impute(), Prepare.scale(), Prepare.words("note"), Prepare.oneHot("city")),
            Layout.of(List.of("a", "b"), List.of("city", "note")),
            ROWS);

    @TempDir
    private Path work;

    private static Rows rows() {
        double[] numbers = Made.rows(60, 2, 1).numbers();
        numbers[5] = Double.NaN;
        List<String> cities = IntStream.range(0, 60)
                .mapToObj(i -> List.of("Köln", "Ulm", "").get(i % 3))
                .toList();
        List<String> notes = IntStream.range(0, 60)
                .mapToObj(i -> "so " + (i % 2 == 0 ? "good" : "bad"))
                .toList();
        return new Rows(60, 2, numbers, List.of(cities, notes));
    }

    private static Model trained(Steps steps, Layout layout, Rows rows) {
        try (Session session = new InlineSession()) {
            double[] labels = IntStream.range(0, rows.count())
                    .mapToDouble(i -> i % 6 + rows.at(i, 0))
                    .toArray();
            Dataset data =
                    new Intake(session, layout, Target.number("y")).given(List.of(Examples.ofNumbers(rows, labels)));
            return session.compute(
                    steps.then(Boosting.ofRounds(3).withLeafRows(2)).fit(data));
        }
    }

    private static Model other() {
        return trained(Prepare.steps(), Layout.ofShape(2), Made.rows(20, 2, 2));
    }

    private String place() {
        return work.resolve("model").toString();
    }

    private Path saved(String file) {
        return Path.of(Models.save(PREPARED, place()), file);
    }

    private void assertRefused(String place, String cause) {
        assertThatThrownBy(() -> Models.load(place))
                .isInstanceOf(LearnException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void aModelComesBackWithItsStepsAndPredictsTheSame() {
        try (Session session = new InlineSession()) {
            String place = session.compute(Models.saving(Task.literal(PREPARED), place()));
            Model loaded = session.compute(Models.loading(place + "/model.json"));

            assertThat(loaded).usingRecursiveComparison().isEqualTo(PREPARED);
            assertThat(loaded.predict(ROWS).values())
                    .isEqualTo(PREPARED.predict(ROWS).values());
        }
    }

    @Test
    void aModelOfImagesKeepsHowTheyAreDescribed() {
        Rows pixels = Rows.of(12, 768, new SplittableRandom(1).doubles(12 * 768).toArray());
        Model model = trained(
                Prepare.steps(Prepare.imageFeatures(new Feature.Histogram(4), Feature.Hog.DEFAULT)),
                Layout.ofShape(3, 16, 16),
                pixels);

        assertThat(model.importance()).hasSize(3 * 4 + 36);
        assertThat(Models.load(Models.save(model, place())))
                .usingRecursiveComparison()
                .isEqualTo(model);
    }

    @Test
    void onlyTheSameModelIsSavedOverAndOnlyAModelIsReplaced() throws IOException {
        Files.delete(saved("step-2-means.npy"));
        Models.save(PREPARED, place());
        assertThatThrownBy(() -> Models.save(other(), place())).hasMessageContaining("holds another model");

        Path notes = Files.writeString(saved("notes.txt"), "mine");
        assertThatThrownBy(() -> Models.replace(other(), place())).hasMessageContaining("holds notes.txt");
        assertThatThrownBy(() -> Models.replace(other(), notes.toString()))
                .hasMessageContaining("contains other files");
        assertThatThrownBy(() -> Models.replace(other(), work.toString())).hasMessageContaining("contains other files");
        assertThat(notes).hasContent("mine");
        assertThat(Models.load(place()).layout()).isEqualTo(PREPARED.layout());

        Files.delete(notes);
        assertThat(Models.load(Models.replace(other(), place())).layout()).isEqualTo(Layout.ofShape(2));
        assertThat(work.toFile().list()).containsExactly("model");
    }

    @Test
    void aModelThatCouldNotBeReadAgainIsNotSaved() {
        assertThatThrownBy(() -> Models.save(Weighing.number(Layout.ofShape(1)), place()))
                .hasMessageContaining("Weighing cannot be saved");
        assertThat(work).isEmptyDirectory();
    }

    @Test
    void aChangedOrMissingFileIsNamed() throws IOException {
        Path means = saved("step-2-means.npy");
        byte[] bytes = Files.readAllBytes(means);
        bytes[bytes.length - 1] ^= 1;
        Files.write(means, bytes);
        assertRefused(place(), "step-2-means.npy has changed since it was saved");
        Files.delete(means);
        assertRefused(place(), "step-2-means.npy is missing");
        assertRefused(work.toString(), "there is no model in");
        assertRefused(work.resolve("nothing").toString(), "there is no model in");
    }

    @Test
    void aDescriptionThatIsNewerForeignOrDamagedIsRefusedByItsCause() throws IOException {
        Path json = saved("model.json");
        String whole = Files.readString(json);
        Map<String, String> causes = Map.of(
                whole.replace("\"version\" : 3", "\"version\" : 99"),
                "version 99 of the format",
                whole.replace("\"kind\" : \"scale\"", "\"kind\" : \"java.lang.Thread\""),
                "has the kind \"java.lang.Thread\"",
                whole.replace("\"step-1-values.npy\"", "\"../values.npy\""),
                "not a valid file name",
                whole.replace("\"Ulm\"", "\"Aalen\""),
                "is damaged: \"Aalen\" comes after",
                whole.replace("\"Ulm\"", "null"),
                "is damaged: the setting \"categories\"",
                whole.replace("\"column\"", "\"text\""),
                "is damaged: the setting \"column\" is missing",
                whole.replace("\"a\", ", ""),
                "is damaged",
                whole.substring(0, whole.length() / 2),
                "is damaged: model.json cannot be read",
                "",
                "is damaged: model.json is empty",
                "{\"modelTopology\": {}}",
                "of another program");
        for (Map.Entry<String, String> each : causes.entrySet()) {
            Files.writeString(json, each.getKey());
            assertRefused(place(), each.getValue());
        }
    }

    @Test
    void aTextThatLightGbmHasSavedPredictsAsThereOrIsRefused() throws IOException, InterruptedException {
        Rows rows = Rows.of(new double[] {0.2, 0.9}, new double[] {0.7, Double.NaN}, new double[] {0, 0.1});
        List<String> lines = Python.run("lightgbm_saves.py", work);

        for (String line : lines) {
            String[] words = line.split(" ");
            List<List<String>> texts =
                    words[0].startsWith("pandas") ? List.of(List.of("city 3", "city 38", "Rome")) : List.of();
            Model loaded = Models.allowingUnknownCategories(
                    Models.load(work.resolve(words[0]).toString()));
            Predictions ours = Models.load(Models.save(
                            loaded, work.resolve(words[0] + ".saved").toString()))
                    .predict(new Rows(3, 2, rows.numbers(), texts));
            assertThat(ours.hasProbabilities() ? ours.probabilities() : ours.values())
                    .as(words[0])
                    .containsExactly(
                            Stream.of(words)
                                    .skip(1)
                                    .mapToDouble(Double::parseDouble)
                                    .toArray(),
                            within(1e-12));
        }
        assertThat(lines).hasSize(22);
        assertRefused(work.resolve("doubtful.txt").toString(), "or to feature 0 if that was an ordered category");
        assertRefused(work.resolve("empty.txt").toString(), "cannot be told from NULL");
        assertRefused(work.resolve("empty-and-missing.txt").toString(), "cannot be told from NULL");
        assertRefused(work.resolve("ambiguous.txt").toString(), "does not show to which features");
        assertRefused(work.resolve("digits.txt").toString(), "does not show to which features");
        assertRefused(work.resolve("linear.txt").toString(), "has linear leaves");
    }

    @Test
    void picklesAreRefusedByNameAndByContent() throws IOException {
        Path archive = work.resolve("torch.onnx");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            zip.putNextEntry(new ZipEntry("archive/data.pkl"));
        }
        Path pickle = Files.write(work.resolve("forest.txt"), new byte[] {(byte) 0x80, 4, 'N', '.'});
        for (Path file : List.of(
                archive,
                pickle,
                Files.createFile(work.resolve("net.pt")),
                Files.createFile(work.resolve("svm.pkl.gz")))) {
            assertRefused(file.toString(), "can run any code");
        }
        assertRefused(Files.writeString(work.resolve("rows.csv"), "a,b").toString(), "rows.csv is not a model");
    }

    @Test
    void aFolderIsLoadedFromAWebServer() throws IOException {
        Models.save(PREPARED, place());
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            Path file = work.resolve(exchange.getRequestURI().getPath().substring(1));
            byte[] body =
                    Files.isDirectory(file) ? "<html>".getBytes(StandardCharsets.UTF_8) : Files.readAllBytes(file);
            try (exchange) {
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        try {
            Model loaded = Models.load("http://127.0.0.1:" + server.getAddress().getPort() + "/model");
            assertThat(loaded).usingRecursiveComparison().isEqualTo(PREPARED);
        } finally {
            server.stop(0);
        }
    }
}
