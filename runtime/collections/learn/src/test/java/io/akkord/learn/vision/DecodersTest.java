package io.akkord.learn.vision;

import static io.akkord.learn.data.ImagePreprocessing.letterboxed;
import static io.akkord.learn.data.ImagePreprocessing.stretched;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.image.Image;
import io.akkord.image.Processed;
import io.akkord.image.raster.Box;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Mask;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.onnx.OnnxNetwork;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DecodersTest {

    private static final Image WIDE = Networks.plain("wide", 320, 160, 0);

    /** The left quarter is blue, and the rest is green. */
    private static final Image FLAG = Networks.drawn("flag", 80, 40, (x, y) -> x < 20 ? 0x0000ff : 0x00ff00);

    private static List<String> boxes(
            String network, ImagePreprocessing images, BoxDecoder decoder, String... classes) {
        return ImageModel.of(Networks.load(network), images, decoder).withClasses(List.of(classes)).apply(WIDE).stream()
                .map(box -> String.format(
                        Locale.ROOT,
                        "%s %.1f %.0f,%.0f %.0fx%.0f",
                        box.label(),
                        box.score(),
                        box.x(),
                        box.y(),
                        box.width(),
                        box.height()))
                .toList();
    }

    @Test
    void eachFamilyGivesTheBestBoxOfEachClassInPixelsOfThePhoto() {
        Map.of("ssd", BoxDecoder.ssd(), "yolov5", BoxDecoder.yoloV5(), "yolov8", BoxDecoder.yoloV8())
                .forEach((network, decoder) -> {
                    assertThat(boxes(network, stretched(32, 32), decoder, "cat", "dog"))
                            .as(network)
                            .containsExactly("cat 0.9 80,60 80x40", "dog 0.7 80,60 80x40");
                    assertThat(boxes(
                                    network,
                                    letterboxed(32, 32),
                                    decoder.withThreshold(0.75).withOverlap(1),
                                    "cat",
                                    "dog"))
                            .as(network)
                            .containsExactly("cat 0.9 80,40 80x80", "cat 0.8 90,40 80x80");
                });
        assertThat(boxes("yunet", stretched(32, 32).withLetterbox(0, false), BoxDecoder.yuNet()))
                .containsExactly("face 0.9 80,120 80x40");
    }

    @Test
    void theBoxesOfAUsersFunctionAreSuppressedMappedAndClipped() {
        BoxDecoder own = BoxDecoder.of(output -> List.of(
                new Box("worse", 0.6, 0, 0, 32, 7),
                new Box("edge", 0.8, 24, 8, 16, 8),
                new Box("edge", 0.7, 25, 8, 16, 8)));

        assertThat(boxes("ssd", letterboxed(32, 32), own)).containsExactly("edge 0.8 240,0 80x80");
    }

    @Test
    void aMaskHasTheSizeOfThePhotoWhateverTheLayoutOfTheOutput() {
        for (String network : List.of("first", "last", "indexes")) {
            for (ImagePreprocessing images :
                    List.of(stretched(8, 8), letterboxed(8, 8).withLetterbox(0, true))) {
                Mask mask = ImageModel.of(Networks.load(network), images, Decoder.mask())
                        .withClasses(List.of("red", "green", "blue"))
                        .apply(FLAG);

                assertThat(mask.raster())
                        .as("%s with %s", network, images)
                        .isEqualTo(Networks.drawn("", 80, 40, (x, y) -> x < 20 ? 0x020202 : 0x010101)
                                .raster(new ImageStep.Grey()));
            }
        }
    }

    @Test
    void oneValuePerPixelIsAProbabilityUnlessAThresholdIsGiven() {
        OnnxNetwork blue = Networks.load("blue");
        ImagePreprocessing logits = stretched(8, 8).withRange(-4, 4);

        assertThat(ImageModel.of(blue, stretched(8, 8), Decoder.mask())
                        .apply(FLAG)
                        .area("foreground"))
                .isEqualTo(800);
        assertThat(ImageModel.of(blue, logits, Decoder.mask(0)).apply(FLAG).area("foreground"))
                .isEqualTo(800);
        assertThatThrownBy(() -> ImageModel.of(blue, logits, Decoder.mask())).hasMessageContaining("not a probability");
    }

    @Test
    void labelsAreProbabilitiesInDescendingOrderForLogitsAndForSixteenBitFloats() {
        for (String network : List.of("open", "half")) {
            List<Label> labels = ImageModel.of(Networks.load(network), stretched(4, 4), Decoder.labels(2))
                    .apply(Networks.plain("", 5, 5, 0x0000ff));

            assertThat(labels).extracting(Label::name).containsExactly("2", "0");
            assertThat(labels.get(0).score()).isCloseTo(Math.E / (Math.E + 2), within(1e-3));
        }
    }

    @Test
    void aNetworkOfAnotherKindIsRefusedBeforeAnyImageIsRead() {
        assertRefused("ssd", 32, Decoder.labels(1), "not a classifier");
        assertRefused("yolov8", 32, Decoder.labels(1), "not a classifier");
        assertRefused("first", 8, Decoder.labels(1), "not a classifier");
        assertRefused("open", 4, Decoder.mask(), "not a segmentation network");
        assertRefused("yolov8", 32, BoxDecoder.ssd(), "not an SSD detector");
        assertRefused("yolov8", 32, BoxDecoder.yoloV5(), "not a YOLOv5 detector");
        assertRefused("yolov5", 32, BoxDecoder.yoloV8(), "not a YOLOv8 detector");
        assertRefused("fractions", 32, BoxDecoder.yoloV8(), "centers and sizes in pixels");
        assertRefused("ssd", 32, BoxDecoder.yuNet(), "not YuNet");
        assertThatThrownBy(() ->
                        ImageModel.of(Networks.load("first"), stretched(8, 8).withResize(9), Decoder.mask()))
                .hasMessageContaining("the preprocessing crops it");
        assertThatThrownBy(() -> boxes("yolov8", stretched(32, 32), BoxDecoder.yoloV8(), "cat"))
                .hasMessageContaining("has 2 classes, but 1 names");
    }

    private static void assertRefused(String network, int side, Decoder<?> decoder, String reason) {
        OnnxNetwork loaded = Networks.load(network);
        assertThatThrownBy(() -> ImageModel.of(loaded, stretched(side, side), decoder))
                .hasMessageContaining(reason);
    }

    @Test
    void aGalleryRanksByCosineSimilarityAndRefusesAnotherLength() {
        Gallery gallery = Gallery.of(List.of(
                new Processed<>("far", new float[] {-9, 0}, ""),
                new Processed<>("long", new float[] {30, 40}, ""),
                new Processed<>("same", new float[] {0.1f, 0}, "")));

        assertThat(gallery.nearest(new float[] {2, 0}, 5))
                .containsExactly(new Label("same", 1), new Label("long", 0.6f), new Label("far", -1));
        assertThatThrownBy(() -> gallery.nearest(new float[3], 1)).hasMessageContaining("give 2 finite numbers");
    }
}
