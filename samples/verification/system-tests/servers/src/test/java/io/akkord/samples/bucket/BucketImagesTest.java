package io.akkord.samples.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Akkord;
import io.akkord.LocalOptions;
import io.akkord.api.Session;
import io.akkord.array.Block;
import io.akkord.array.Chunked;
import io.akkord.array.Chunks;
import io.akkord.array.Create;
import io.akkord.bag.Bag;
import io.akkord.bag.Bags;
import io.akkord.image.Image;
import io.akkord.image.ImageBag;
import io.akkord.image.Images;
import io.akkord.image.LargeImages;
import io.akkord.image.OnDamage;
import io.akkord.image.Processed;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.onnx.OnnxNetwork;
import io.akkord.learn.onnx.internal.format.OnnxWriter;
import io.akkord.learn.vision.Decoder;
import io.akkord.learn.vision.ImageModel;
import io.akkord.learn.vision.Label;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.testkit.HdfsServer;
import io.akkord.storage.internal.testkit.S3Server;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.StreamStatus;
import io.akkord.stream.Streams;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Images by URL. */
class BucketImagesTest {

    private static final Storage STORAGE = Storage.unguarded();

    @TempDir
    Path directory;

    private final Session session = Akkord.inline();
    private String bucket;

    @BeforeEach
    void newBucket() throws IOException {
        bucket = S3Server.shared().newFolder();
    }

    @AfterEach
    void close() {
        session.close();
    }

    private void put(String... names) throws IOException {
        BufferedImage image = new BufferedImage(3, 2, BufferedImage.TYPE_INT_RGB);
        image.setRGB(2, 1, 0x123456);
        for (String name : names) {
            STORAGE.write(bucket + "/" + name, out -> ImageIO.write(image, "png", out));
        }
    }

    private BufferedImage get(String name) throws IOException {
        try (InputStream in = STORAGE.open(STORAGE.stat(bucket + "/" + name))) {
            return ImageIO.read(in);
        }
    }

    @Test
    void foldersAndPatternsMeanWhatTheyMeanOnADisk() throws IOException {
        for (String name : List.of("a.png", "_DSC1.PNG", "._a.png", "b.heic", "x/c.png", "x/y/d.png")) {
            put(name);
            STORAGE.write(directory.resolve(name).toString(), Storage.Content.of(new byte[1]));
        }

        for (String text : List.of("", "/a.png", "/*.PNG", "/**/*.png", "/x/*", "/?/[cd].png", "/{a,x/c}.png")) {
            ImageBag onDisk = Images.files(directory + text);
            ImageBag inBucket = Images.files(bucket + text);
            assertThat(inBucket.names()).as(text).map(this::onDisk).isEqualTo(onDisk.names());
            assertThat(inBucket.leftOut()).as(text).map(this::onDisk).isEqualTo(onDisk.leftOut());
        }
        assertThatThrownBy(() -> Images.files(bucket + "/none")).hasMessageContaining("there is no image in " + bucket);
    }

    private String onDisk(String url) {
        return url.replace(bucket, directory.toString());
    }

    @Test
    void imagesAreReadAndSavedButNotOverThemselves() throws IOException {
        put("in/a.png", "in/b.png");
        STORAGE.write(bucket + "/in/c.png", Storage.Content.of(new byte[9]));
        ImageBag images = Images.files(bucket + "/in").onDamage(OnDamage.SKIP);

        assertThat(session.compute(images.saving(bucket + "/out", "bmp")))
                .map(Processed::isDamaged)
                .containsExactly(false, false, true);

        assertThat(STORAGE.names(bucket + "/out")).containsExactly("a.bmp", "b.bmp");
        assertThat(get("out/b.bmp").getRGB(2, 1)).isEqualTo(0xff123456);
        assertThatThrownBy(() -> images.saving(bucket + "/in/", "png")).hasMessageContaining("overwritten");
    }

    @Test
    void aModelFromS3PredictsATreeOfImagesThatIsWrittenBack() throws IOException {
        readPredictAndWrite();
    }

    @Test
    void aModelFromHdfsPredictsATreeOfImagesThatIsWrittenBack() throws IOException {
        bucket = HdfsServer.shared().newFolder();

        readPredictAndWrite();
    }

    private void readPredictAndWrite() throws IOException {
        put("in/_DSC0001.JPG", "in/a.png", "in/._a.png", "in/notes.txt", "in/x/b.png", "in/x/y/c.png");
        STORAGE.write(bucket + "/in/damaged.png", Storage.Content.of(new byte[9]));
        String in = bucket + "/in";
        List<String> leftOut = new ArrayList<>();
        Images images = Images.in(session);

        List<Processed<List<Label>>> results = colourModel()
                .onDamage(OnDamage.SKIP)
                .predict(images.onLeftOut(leftOut::add).read(in))
                .toList();

        assertThat(results)
                .map(result -> result.name().replace(in, "") + " "
                        + (result.isDamaged()
                                ? "damaged"
                                : result.value().get(0).name()))
                .containsExactly(
                        "/_DSC0001.JPG blue",
                        "/a.png blue",
                        "/damaged.png damaged",
                        "/x/b.png blue",
                        "/x/y/c.png blue");
        assertThat(leftOut).contains(in + "/notes.txt");
        assertThat(Images.files(in).names()).containsExactly(in + "/_DSC0001.JPG", in + "/a.png", in + "/damaged.png");
        assertThat(Images.files(in).leftOut()).contains(in + "/x/");

        Bag<Image> chosen = images.read(in + "/*.JPG", in + "/**/[bc].png").map(image -> image.relativeTo(in));

        assertThat(images.write(chosen, bucket + "/out", "bmp"))
                .map(saved -> saved.file().replace(bucket, ""))
                .containsExactly("/out/_DSC0001.bmp", "/out/x/b.bmp", "/out/x/y/c.bmp");
        assertThat(get("out/_DSC0001.bmp").getRGB(2, 1)).isEqualTo(0xff123456);
        assertThat(get("out/x/y/c.bmp").getRGB(2, 1)).isEqualTo(0xff123456);
    }

    @Test
    void aStreamPredictsWholeObjectsAndSkipsADamagedOne() throws IOException {
        put("in/a.png", "in/x/b.png");
        STORAGE.write(bucket + "/in/damaged.png", Storage.Content.of(new byte[9]));

        StreamStatus status = Streams.in(session)
                .files(Folder.of(bucket + "/in").wholeFiles())
                .map(file -> new Image(file.url(), file.bytes()))
                .map(colourModel())
                .map(labels -> labels.get(0).name())
                .start(
                        "colours",
                        JsonFiles.in(bucket + "/out"),
                        StreamOptions.DEFAULT.skippingPoison().untilEnd())
                .await();

        assertThat(status.poison()).isEqualTo(1);
        assertThat(Bags.in(session).jsonLines(bucket + "/out", String.class).toList())
                .containsExactly("blue", "blue");
    }

    /** Stores and loads a network that names the strongest colour of an image. */
    private ImageModel<List<Label>> colourModel() throws IOException {
        OnnxWriter writer = new OnnxWriter(List.of(3, 2, 3));
        writer.add("GlobalAveragePool");
        writer.add("Flatten");
        String url = bucket + "/colours.onnx";
        STORAGE.write(url, Storage.Content.of(writer.finish("colours", 3)));
        return ImageModel.of(OnnxNetwork.load(url), ImagePreprocessing.stretched(3, 2), Decoder.labels(1))
                .withClasses(List.of("red", "green", "blue"));
    }

    @Test
    void anImageThatAWorkerMayNotReadIsNotSkippedAsDamaged() throws IOException {
        put("a.png");
        ImageBag images = Images.files(bucket).onDamage(OnDamage.SKIP);
        String local = session.compute(images.saving(directory.resolve("in"), "png"))
                .get(0)
                .value()
                .file();

        try (Session worker = Akkord.local(LocalOptions.DEFAULT
                .withDirectory(directory.resolve("node"))
                .withSetting("akkord.files.allow", List.of()))) {
            assertThatThrownBy(() -> worker.compute(images.rasters())).hasMessageContaining("akkord.files.allow");
            assertThatThrownBy(() -> worker.compute(
                            Images.files(local).onDamage(OnDamage.SKIP).rasters()))
                    .hasMessageContaining("akkord.files.allow");
        }
    }

    @Test
    void aLargeImageIsSavedAndReadByItsParts() throws IOException {
        Block samples = Block.of(new Random(1).ints(1100 * 40, 0, 256).toArray(), 1100, 40);
        Chunked image = Create.of(samples, Chunks.regular(new long[] {1100, 40}, 500, 40));

        String url = session.compute(LargeImages.saving(image, bucket + "/scan.tif"));

        assertThat(STORAGE.names(bucket)).containsExactly("scan.tif");
        assertThat(get("scan.tif").getRaster().getSample(39, 1099, 0)).isEqualTo(samples.ints()[1100 * 40 - 1]);
        assertThat(LargeImages.open(url, 600).compute(session)).isEqualTo(samples);
    }
}
