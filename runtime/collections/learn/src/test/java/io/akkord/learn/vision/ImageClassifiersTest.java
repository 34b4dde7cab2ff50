package io.akkord.learn.vision;

import static io.akkord.learn.data.ImagePreprocessing.stretched;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.akkord.api.Session;
import io.akkord.bag.Bag;
import io.akkord.execution.inline.InlineSession;
import io.akkord.image.Image;
import io.akkord.image.Images;
import io.akkord.image.OnDamage;
import io.akkord.image.Saved;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import io.akkord.learn.Datasets;
import io.akkord.learn.Inference;
import io.akkord.learn.Models;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Rows;
import io.akkord.learn.internal.convert.ImageFiles;
import io.akkord.learn.internal.convert.ImageFiles.Labelled;
import io.akkord.learn.model.Model;
import io.akkord.learn.neighbours.NearestNeighbours;
import io.akkord.learn.onnx.OnnxModel;
import io.akkord.storage.Storage;
import io.akkord.table.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Covers images in the API for models that predict one class or number. */
class ImageClassifiersTest {

    private final Session session = new InlineSession();

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        session.close();
    }

    private static OnnxModel classifier(String name, ImagePreprocessing images) {
        return ((OnnxModel) Models.load(Networks.file(name)))
                .withSoftmax()
                .withClasses(List.of("red", "green", "blue"))
                .withImages(images);
    }

    private List<String> labels(Model model, String place) {
        return Inference.of(session, model)
                .predictImages(place)
                .select("prediction")
                .toList(String.class);
    }

    @Test
    void aDetectorOrASegmentationNetworkIsRefusedAsAClassifier() {
        for (String name : List.of("ssd", "yolov5", "yolov8", "yunet", "first", "blue")) {
            String file = Networks.file(name);
            assertThatThrownBy(() -> Models.load(file), "%s", name)
                    .hasMessageContainingAll("is not a classifier", "ImageModel");
        }
    }

    @Test
    void sixteenBitFloatsBytesAndFixedBatchesClassifyAPattern() throws IOException {
        String pattern = Networks.photos(folder) + "/{a,c}.png";

        for (String name : List.of("half", "bytes", "fixed")) {
            assertThat(labels(classifier(name, stretched(4, 4)), pattern))
                    .as(name)
                    .containsExactly("red", "green");
        }
    }

    @Test
    void aDamagedPhotoFailsTheJobOrBecomesARowWithItsError() throws IOException {
        String photos = Networks.photos(folder);
        Inference inference = Inference.of(session, classifier("open", stretched(4, 4)));
        Inference skipping = inference.onDamage(OnDamage.SKIP).withProbabilities();
        Bag<Image> pipeline =
                Images.in(session).read(Images.files(photos + "/**").with(new ImageStep.Flip(true)));

        assertThatThrownBy(() -> inference.predictImages(photos).rows())
                .hasMessageContainingAll("b.jpg", "OnDamage.SKIP");
        for (Table table : List.of(skipping.predictImages(photos), skipping.predictImages(pipeline))) {
            assertThat(table.rows())
                    .extracting(
                            row -> row.get("prediction"),
                            row -> row.get("probability_red") != null,
                            row -> String.valueOf(row.get("error")).contains("truncated"))
                    .containsExactly(
                            tuple("red", true, false),
                            tuple(null, false, true),
                            tuple("green", true, false),
                            tuple("blue", true, false));
        }
    }

    @Test
    void oneImageIsPreparedByTheModelAndARowOfAnotherSizeIsRefused() {
        Model model = classifier("open", stretched(4, 4).withResize(4));
        Image blueCentre = Networks.drawn("", 120, 20, (x, y) -> x < 45 || x > 75 ? 0xff0000 : 0x0000ff);

        assertThat(model.predict(blueCentre).label(0)).isEqualTo("blue");
        assertThatThrownBy(() -> Pixels.of(model.layout()).row(blueCentre.raster()))
                .hasMessageContainingAll("120 x 20", "predict(Image)");
        assertThat(new Pixels(1, 1, 1).row(Networks.plain("", 1, 1, 0x00ff00).raster()))
                .containsExactly(150 / 255.0);
    }

    @Test
    void aSavedModelKeepsItsOptionsInAFormatThatOlderReleasesRefuse() throws IOException {
        OnnxModel model =
                classifier("declared", stretched(4, 4).withLetterbox(9, false).withFilter(ImageStep.Filter.CUBIC));
        String saved = Models.save(model, folder + "/model");

        assertThat(Models.load(saved).imagePreprocessing()).isEqualTo(model.images());
        assertThat(Models.load(saved)
                        .predict(Networks.plain("", 9, 9, 0xff0000))
                        .label(0))
                .isEqualTo("blue");
        assertThat(Path.of(saved, "model.json")).content().contains("\"version\" : 3");
    }

    private List<Labelled> dimImages() throws IOException {
        List<Labelled> images = new ArrayList<>();
        for (short value : new short[] {256, 260, 500, 510}) {
            String label = value < 400 ? "dark" : "light";
            Raster raster = Raster.of16Bits(1, 1, 1, new short[] {value});
            Saved saved = Image.of("", raster).write(folder + "/cells/" + label + "/" + value + ".png");
            images.add(new Labelled(Storage.unguarded().stat(saved.file()), label));
        }
        return images;
    }

    @Test
    void aDatasetKeepsSixteenBitsWhileStoredGraphsAndSavedModelsOfEarlierReleasesKeepEight() throws IOException {
        List<Labelled> images = dimImages();
        Dataset data = Datasets.in(session)
                .images(folder + "/cells/*/*.png", 1, 1)
                .grey()
                .classes();
        Path saved = Path.of(Models.save(session.compute(NearestNeighbours.of(1).fit(data)), folder + "/model"));
        Image light = Image.read(images.get(3).file());

        assertThat(session.compute(data.whole()).rows().numbers())
                .containsExactly(256 / 65_535.0, 260 / 65_535.0, 500 / 65_535.0, 510 / 65_535.0);
        assertThat(Models.load(saved.toString()).predict(light).label(0)).isEqualTo("light");
        Rows stored = ImageFiles.pixelsOf(new Pixels(1, 1, 1, Optional.of(Byte.SIZE)), images, false)
                .examples()
                .rows();
        assertThat(stored.numbers()).containsOnly(1 / 255.0);

        Path description = saved.resolve("model.json");
        Files.writeString(description, Files.readString(description).replaceFirst(",\\s*\"image-bits\" : 16", ""));
        Model earlier = Models.load(Models.save(Models.load(saved.toString()), folder + "/again"));
        assertThat(earlier.predict(light).label(0)).isEqualTo("dark");
        assertThat(Pixels.of(earlier.layout()).row(light.raster())).containsExactly(1 / 255.0);
    }
}
