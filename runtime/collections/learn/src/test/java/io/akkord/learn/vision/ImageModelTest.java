package io.akkord.learn.vision;

import static io.akkord.learn.data.ImagePreprocessing.stretched;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.akkord.api.Session;
import io.akkord.bag.Bag;
import io.akkord.bag.Bags;
import io.akkord.execution.inline.InlineSession;
import io.akkord.image.Image;
import io.akkord.image.Images;
import io.akkord.image.OnDamage;
import io.akkord.image.Processed;
import io.akkord.image.raster.Box;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Tensor;
import io.akkord.learn.onnx.OnnxNetwork;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageModelTest {

    private static final Image ORANGE = Networks.plain("orange", 10, 6, 0xff8000);

    private final Session session = new InlineSession();

    @AfterEach
    void close() {
        session.close();
    }

    /** The network gives the mean of each channel of its input. */
    private static ImageModel<float[]> means(String network, ImagePreprocessing images) {
        return ImageModel.of(Networks.load(network).withOutput("means"), images, Decoder.embedding());
    }

    @Test
    void theNetworkSeesTheChosenOrderRangeNormalisationAndPadding() {
        ImagePreprocessing bytes = stretched(4, 4).withRange(0, 255);
        ImagePreprocessing caffe = bytes.withNormalisation(List.of(100.0, 20.0, 3.0), List.of(1.0, 1.0, 1.0))
                .withChannelOrder(ImagePreprocessing.ChannelOrder.BGR);

        assertThat(means("open", caffe).apply(ORANGE)).containsExactly(-3, 108, 155);
        assertThat(means("open", bytes.withLetterbox(100, true)).apply(ORANGE)).containsExactly(177.5f, 114, 50);
        assertThat(means("open", bytes.withResize(5).withFilter(ImageStep.Filter.CUBIC))
                        .apply(ORANGE))
                .containsExactly(255, 128, 0);
    }

    @Test
    void bytesAndWhatTheFileDeclaresNeedNoOptionButGiveWayToOne() {
        ImagePreprocessing chosen =
                stretched(4, 4).withRange(0, 1).withChannelOrder(ImagePreprocessing.ChannelOrder.RGB);

        assertThat(means("bytes", stretched(4, 4)).apply(ORANGE)).containsExactly(255, 128, 0);
        assertThat(means("declared", stretched(4, 4)).apply(ORANGE)).containsExactly(0, 128, 255);
        assertThat(means("declared", chosen).apply(ORANGE))
                .containsExactly(new float[] {1, 128 / 255f, 0}, within(1e-6f));
        assertThatThrownBy(() -> means("bytes", ImagePreprocessing.imageNet(4, 4)))
                .hasMessageContaining("cannot hold normalized values");
    }

    @Test
    void allSixteenBitsReachTheNetworkWhetherTheImageIsStretchedCroppedOrPadded() {
        short[] samples = new short[36];
        Arrays.fill(samples, (short) 1000);
        Image dim = Image.of("dim", Raster.of16Bits(6, 6, 1, samples));
        ImagePreprocessing full = stretched(4, 4).withRange(0, 65_535);

        assertThat(List.of(full, full.withResize(5), full.withLetterbox(0, true)))
                .allSatisfy(
                        images -> assertThat(means("open", images).apply(dim)).containsExactly(1000, 1000, 1000));
    }

    @Test
    void eachImageGetsItsOwnResultInFixedAndDynamicBatchesAroundDamagedOnes() {
        List<Image> images = IntStream.range(0, 11)
                .mapToObj(i -> i % 4 == 1 ? new Image("bad" + i, new byte[i]) : Networks.plain("" + i, 5, 5, i))
                .toList();
        ImagePreprocessing bytes = stretched(4, 4).withRange(0, 255);

        for (ImageModel<float[]> model :
                List.of(means("fixed", bytes), means("open", bytes).withBatchSize(5))) {
            assertThat(model.onDamage(OnDamage.SKIP).predict(images))
                    .extracting(result ->
                            result.value() == null ? result.name() : result.name() + "=" + (int) result.value()[2])
                    .containsExactly("0=0", "bad1", "2=2", "3=3", "4=4", "bad5", "6=6", "7=7", "8=8", "bad9", "10=10");
            assertThatThrownBy(() -> model.predict(images)).hasMessageContainingAll("bad1", "OnDamage.SKIP");
        }
    }

    @Test
    void anOutputWhoseFirstAxisIsNotTheBatchIsNeverDividedAmongImages() {
        ImageModel<float[]> model = ImageModel.of(Networks.load("listing"), stretched(4, 4), Decoder.embedding())
                .withBatchSize(2);

        assertThat(model.predict(List.of(Networks.plain("", 4, 4, 0xff0000), Networks.plain("", 4, 4, 0x0000ff))))
                .extracting(Processed::value)
                .containsExactly(new float[] {1, 0, 0, 1, 0, 0}, new float[] {0, 0, 1, 0, 0, 1});
    }

    @Test
    void aFurtherInputNeedsAFixedValue() {
        OnnxNetwork network = Networks.load("sized");
        Decoder<Double> red =
                Decoder.of(Double.class, output -> output.tensor("y").get(0, 0, 0, 0));

        assertThat(ImageModel.of(network.withInput("gain", Tensor.of(new float[] {3}, 1)), stretched(4, 4), red)
                        .apply(ORANGE))
                .isEqualTo(3);
        assertThatThrownBy(() -> ImageModel.of(network, stretched(4, 4), red)).hasMessageContaining("withInput");
    }

    @Test
    void oneModelGivesTheSameLabelsInABagInATableAndInSql(@TempDir Path folder) throws IOException {
        ImageModel<List<Label>> model = ImageModel.of(Networks.load("open"), stretched(4, 4), Decoder.labels(1))
                .withClasses(List.of("red", "green", "blue"))
                .onDamage(OnDamage.SKIP);
        Bag<Image> photos = Images.in(session).read(Networks.photos(folder));
        Tables tables = Tables.in(session);
        Table files = tables.of(photos, Image.class);
        String summary = "select coalesce(labels[1].name, error[-5:]) from {0}";
        List<String> expected = List.of("red", "bytes", "green", "blue");

        assertThat(photos.filter(photo -> photo.name().endsWith("png"))
                        .map(model)
                        .toList())
                .extracting(labels -> labels.get(0).name())
                .containsExactly("red", "green", "blue");
        assertThat(model.predict(tables, photos).columns()).containsExactly("file", "labels", "error");
        assertThat(List.of(
                        model.predict(tables, photos),
                        tables.sql("select unnest({0}(name)) from {1}", model.function(tables, String.class), files),
                        tables.sql("select unnest({0}(bytes)) from {1}", model.function(tables, byte[].class), files)))
                .allSatisfy(table -> assertThat(tables.sql(summary, table).toList(String.class))
                        .isEqualTo(expected));
    }

    @Test
    void eachDecoderHasAColumnAndAUsersFunctionTravelsToTheWorkers() {
        Tables tables = Tables.in(session);
        Bag<Image> photo = Bags.in(session).of(List.of(ORANGE));
        int offset = 7;
        Map<Decoder<?>, String> queries = Map.of(
                Decoder.mask(), "mask.runs[2]",
                Decoder.embedding(), "len(embedding) - 132",
                Decoder.tensors(), "outputs['y'].shape[2] * 20",
                Decoder.of(Integer.class, output -> output.imageWidth() * output.imageHeight() + offset),
                        "prediction - 7",
                BoxDecoder.of(output -> List.of(new Box("all", 1, -offset, 0, 20, 8))),
                        "boxes[1].width * boxes[1].height");

        queries.forEach((decoder, pixels) -> {
            Table table = ImageModel.of(Networks.load("first"), stretched(8, 8), decoder)
                    .predict(tables, photo);
            assertThat(tables.sql("select (" + pixels + ")::integer from {0}", table)
                            .toList(Integer.class))
                    .as(pixels)
                    .containsExactly(60);
        });
    }
}
