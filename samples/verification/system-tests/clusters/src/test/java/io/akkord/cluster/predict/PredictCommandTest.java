package io.akkord.cluster.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.array.Block;
import io.akkord.array.internal.store.ArrayFile;
import io.akkord.array.internal.store.Npy;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.NodeProcess;
import io.akkord.cluster.terminal.TestTerminal;
import io.akkord.image.Image;
import io.akkord.image.feature.Feature;
import io.akkord.image.raster.Raster;
import io.akkord.learn.Datasets;
import io.akkord.learn.Inference;
import io.akkord.learn.Models;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.model.Model;
import io.akkord.learn.onnx.internal.format.OnnxWriter;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.tree.Boosting;
import io.akkord.table.Tables;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Trains and predicts on a node that allows learning, one folder, and nothing else. */
@Timeout(300)
@EnabledIf(
        value = "io.akkord.learn.tree.internal.lightgbm.NativeLibrary#loads",
        disabledReason = "LightGBM lacks OpenMP")
class PredictCommandTest {

    @TempDir
    private static Path allowed;

    @TempDir
    private static Path elsewhere;

    private static NodeProcess node;
    private static ClusterAccess cluster;
    private static Session session;
    private static String model;

    /** The kind follows from the code alone, and one code is no number. */
    @BeforeAll
    static void train() throws Exception {
        List<String> arguments = List.of(
                "--role=coordinator,worker",
                "--port=0",
                "--directory=" + elsewhere.resolve("node"),
                "--allow=io.akkord.learn.**",
                "--allow-files=" + allowed);
        node = NodeProcess.start("node", elsewhere.resolve("node.log"), JvmFlags.QUICK, arguments)
                .awaitReady();
        cluster = ClusterClient.connect(new ClusterOptions().config(), List.of(node.address()));
        session = cluster.session();
        // Enough different sizes that the rows are no small value, and are cut into several partitions.
        String rows = IntStream.range(0, 9000)
                .mapToObj(i -> Math.sqrt(i) + ","
                        + List.of("1.50,tea", "1.5,jam", "none,jam").get(i % 3))
                .collect(Collectors.joining("\n", "size,code,kind\n", "\n"));
        Dataset data = Datasets.in(session)
                .withPartitionBytes(4 << 20)
                .of(Tables.in(session).csv(file("training.csv", rows)))
                .classes("kind");
        Task<Model> fitted = Prepare.steps(Prepare.oneHot("code"), Prepare.impute(), Prepare.scale(), Prepare.pca(3))
                .then(Boosting.ofRounds(5).withRate(1))
                .fit(data);
        model = session.compute(Models.saving(fitted, allowed.resolve("model").toString()));
    }

    @AfterAll
    static void end() throws Exception {
        try (NodeProcess started = node) {
            if (cluster != null) {
                cluster.close();
            }
        }
    }

    private static String file(String name, String text) throws IOException {
        return Files.writeString(allowed.resolve(name), text).toString();
    }

    private static List<String> predict(String... arguments) {
        TestTerminal terminal = new TestTerminal();
        terminal.run(
                screen -> new PredictCommand(new CommandContext(screen, ClusterClient::connect)),
                Stream.concat(Stream.of("--cluster=" + node.address()), Stream.of(arguments))
                        .toArray(String[]::new));
        return terminal.data();
    }

    @Test
    void rowsComeBackWithTheirPredictionsAndATextStaysOneThoughItLooksLikeANumber() throws IOException {
        String rows = file("new.csv", "\uFEFFid;Code;size\r\n7;1.50;\r\n8;1.5;\r\n");

        assertThat(predict(model, rows, "--csv"))
                .containsExactly("id,Code,size,prediction", "7,1.50,,tea", "8,1.5,,jam");
    }

    @Test
    void chosenColumnsAndProbabilitiesAreWrittenToAFile() throws IOException {
        Path out = elsewhere.resolve("out.csv");
        predict(
                model,
                file("new.json", "[{\"id\": 7, \"code\": \"1.50\", \"size\": 2}]"),
                "--keep=id",
                "--probabilities",
                "--out=" + out);

        assertThat(out)
                .content()
                .matches("id,prediction,probability_jam,probability_tea\n7,tea,0\\.00\\d+,0\\.99\\d+\n");
    }

    @Test
    void aMissingFeatureACellThatIsNoNumberAndAPickleAreRefusedByName() throws IOException {
        String rows = file("lacking.csv", "code,sise\nnone,1\n");

        assertThatThrownBy(() -> predict(model, rows))
                .hasMessageContaining("no column \"size\"; did you mean \"sise\"");
        assertThatThrownBy(() -> predict(model, file("dirty.csv", "code,size\nnone,1\nnone,#DIV/0!\n")))
                .hasMessageContaining("row 3, column 'size': '#DIV/0!'");
        assertThatThrownBy(() -> predict(file("net.pt", ""), rows)).hasMessageContaining("net.pt is a PyTorch file");
    }

    @Test
    void imagesAreLearntFromAndPredictedOnlyWhereTheWorkerAllowsIt() throws IOException {
        String photos = photographs(allowed);
        Task<Model> fitted = Prepare.steps(Prepare.imageFeatures(new Feature.Histogram(2)))
                .then(Boosting.ofRounds(3).withLeafRows(1))
                .fit(Datasets.in(session).images(photos, 2, 2).classes());
        String saved = session.compute(
                Models.saving(fitted, allowed.resolve("of-images").toString()));

        assertThat(predict(saved, photos + "/white", "--csv")).hasSize(5).endsWith(photos + "/white/3.png,white");
        String forbidden = photographs(elsewhere);
        assertThatThrownBy(() -> predict(saved, forbidden)).hasMessageContaining("akkord.files.allow");
        assertThatThrownBy(() -> Datasets.in(session)
                        .images(forbidden, 2, 2)
                        .skippingDamaged(any -> {})
                        .classes())
                .hasMessageContaining("akkord.files.allow");
    }

    private static String photographs(Path parent) throws IOException {
        for (int i = 0; i < 8; i++) {
            BufferedImage image = new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB);
            image.setRGB(0, 0, i < 4 ? 0xffffff : 0);
            Path folder = Files.createDirectories(parent.resolve(i < 4 ? "photos/white" : "photos/black"));
            ImageIO.write(image, "png", folder.resolve(i + ".png").toFile());
        }
        return parent.resolve("photos").toString();
    }

    @Test
    void aWorkerSavesAndLoadsModelsOnlyWhereItAllowsIt() {
        String forbidden =
                Models.save(Models.load(model), elsewhere.resolve("model").toString());
        Path missing = elsewhere.resolve("missing");

        assertThatThrownBy(() -> session.compute(Models.loading(forbidden))).hasMessageContaining("akkord.files.allow");
        assertThatThrownBy(() -> session.compute(Models.saving(Models.loading(model), missing.toString())))
                .hasMessageContaining("akkord.files.allow");
        assertThat(missing).doesNotExist();
    }

    @Test
    void aModelThatATaskGivesPredictsATable() throws IOException {
        Inference inference = Inference.of(session, Models.loading(model));

        assertThat(inference
                        .predict(Tables.in(session)
                                .csv(allowed.resolve("training.csv").toString()))
                        .where("kind = prediction")
                        .count())
                .isEqualTo(9000);
    }

    @Test
    void withoutAClusterAnArrayIsPredictedInThisJvm() {
        double[][] rows = IntStream.range(0, 8).mapToObj(i -> new double[] {i}).toArray(double[][]::new);
        Dataset data = Datasets.in(session).of(rows).classes(5, 5, 5, 5, 9, 9, 9, 9);
        String saved = Models.save(
                session.compute(Boosting.ofRounds(3).withLeafRows(1).fit(data)),
                elsewhere.resolve("of-arrays").toString());
        String array = elsewhere.resolve("rows.npy").toString();
        ArrayFile.of(array).write(Npy.content(Block.of(new float[] {7, 0}, 2, 1)));

        TestTerminal terminal = new TestTerminal();
        terminal.run(
                screen -> new PredictCommand(new CommandContext(screen, ClusterClient::connect)),
                saved,
                array,
                "--json");

        assertThat(terminal.data()).containsExactly("{\"prediction\":\"9\"}", "{\"prediction\":\"5\"}");
    }

    @Test
    void aPretrainedNetworkLabelsPhotographsWithTheAssumedOrTheGivenPreprocessing() throws IOException {
        // Its logits are the normalised channels of one pixel, so the preprocessing decides the class.
        OnnxWriter out = new OnnxWriter(List.of(3, 1, 1));
        out.add("Flatten");
        out.add("Add", out.constant(0));
        String network = Files.write(allowed.resolve("colours.onnx"), out.finish("logits", 3))
                .toString();
        String white = photographs(allowed.resolve("pretrained")) + "/white";
        String names = "--classes-file=" + file("classes.txt", "crane\ngreen\ncrane\n");

        assertThat(predict(network, white, names, "--csv")).endsWith(white + "/3.png,crane (2)");
        assertThat(predict(network, white, "--classes=r,g,b", "--mean=1,0,1", "--std=1,1,1", "--resize=4", "--csv"))
                .endsWith(white + "/3.png,g");
        assertThat(predict(network, white, names, "--preprocessing=plain", "--csv"))
                .endsWith(white + "/3.png,crane");
        assertThatThrownBy(() -> predict(model, white, "--softmax")).hasMessageContaining("are for ONNX files");
    }

    /** The network passes on its input, so its three channels serve as the scores of a mask and as an embedding. */
    @Test
    void aNetworkSegmentsRecognizesAndDrawsPhotographsAroundADamagedOne() throws IOException {
        OnnxWriter out = new OnnxWriter(List.of(3, 2, 2));
        out.add("Add", out.constant(0));
        String map = out.last();
        out.add("GlobalAveragePool");
        out.add("Flatten");
        String network = Files.write(elsewhere.resolve("means.onnx"), out.finish("means", 3))
                .toString();
        Path photos = allowed.resolve("colours");
        Image.of("", new Raster(1, 1, 3, new byte[] {0, 9, -1})).write(photos + "/sky/blue.png");
        Image.of("", new Raster(1, 1, 3, new byte[] {-1, 9, 0})).write(photos + "/red.jpg");
        Files.writeString(photos.resolve("z.jpg"), "");
        String[] common = {network, photos.toString(), "--preprocessing=plain", "--skip-damaged", "--csv"};
        Function<String, List<String>> run = flags ->
                predict(Stream.concat(Stream.of(common), Stream.of(flags.split("\\|")))
                                .toArray(String[]::new))
                        .stream()
                        .map(line -> line.replace(photos + "/", "").replaceAll("\\.\\d+|\"?the image.*", ""))
                        .toList();

        assertThat(run.apply("--top=1|--classes=r,g,b"))
                .containsExactly("file,rank,label,score,error", "red.jpg,1,r,0,", "sky/blue.png,1,b,0,", "z.jpg,,,,");
        assertThat(run.apply(
                        "--segment|--layer=" + map + "|--draw=" + allowed + "/drawn|--masks=" + allowed + "/masks"))
                .containsExactly("file,label,pixels,share,error", "red.jpg,0,1,1,", "sky/blue.png,2,1,1,", "z.jpg,,,,");
        assertThat(allowed.resolve("drawn/sky/blue.png.jpg")).exists();
        assertThat(Image.read(allowed + "/masks/sky/blue.png").raster().pixels())
                .containsExactly(2);
        assertThat(run.apply("--gallery=" + photos + "/sky")).contains("red.jpg,1,blue.png,0,");
        assertThatThrownBy(() -> run.apply("--detect=ssd")).hasMessageContaining("not an SSD detector");
        assertThatThrownBy(() -> run.apply("--draw=" + photos + "/drawn"))
                .hasMessageContaining("lies among the images");
        assertThatThrownBy(() -> predict(network, photos + "/red.jpg", "--draw=" + photos, "--overwrite"))
                .hasMessageContaining("lies among the images");
    }
}
