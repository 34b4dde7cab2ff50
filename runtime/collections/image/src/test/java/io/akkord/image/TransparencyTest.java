package io.akkord.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.execution.inline.InlineSession;
import io.akkord.image.internal.EncodedImage;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The files and the expected pixels come from Pillow, by {@code transparent.py}. */
class TransparencyTest {

    private static final ImageStep ON_GREY = new ImageStep.Flatten(0xc8c8c8);

    private final InlineSession session = new InlineSession();

    @TempDir
    private Path folder;

    static Stream<Arguments> files() throws IOException {
        Map<String, byte[]> all = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(TransparencyTest.class.getResourceAsStream("transparent.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                all.put(entry.getName(), zip.readAllBytes());
            }
        }
        return all.keySet().stream()
                .filter(name -> !name.endsWith(".rgb"))
                .map(name -> Arguments.of(new Image(name, all.get(name)), new Raster(9, 6, 3, all.get(name + ".rgb"))));
    }

    private static void assertShows(int[] samples, Raster expected) {
        int repeats = expected.pixels().length / samples.length;
        assertThat(IntStream.range(0, expected.pixels().length)
                        .map(at -> Math.abs(samples[at / repeats] - expected.value(at))))
                .allMatch(difference -> difference <= 1);
    }

    private static int[] samples(Raster raster) {
        return IntStream.range(0, raster.pixels().length).map(raster::value).toArray();
    }

    @ParameterizedTest
    @MethodSource("files")
    void onlyTransparentPixelsAreRefusedUntilTheyGetABackground(Image image, Raster expected) throws IOException {
        String file = Files.write(folder.resolve(image.name()), image.bytes()).toString();
        boolean isReadByRegion = !file.endsWith(".webp");

        assertShows(samples(image.raster(ON_GREY)), expected);
        assertShows(
                samples(session.compute(Images.files(file).with(ON_GREY).rasters())
                        .getFirst()
                        .value()),
                expected);
        if (isReadByRegion) {
            assertShows(
                    LargeImages.open(file, 4, List.of(ON_GREY)).compute(session).ints(), expected);
        }
        if (image.name().startsWith("opaque")) {
            assertShows(samples(image.raster()), expected);
            return;
        }
        assertThat(image.process(Image::raster).damage()).contains(image.name(), "transparent pixels", "Flatten");
        assertThatThrownBy(() -> session.compute(Images.files(file).rasters()))
                .hasMessageContaining("transparent pixels");
        if (isReadByRegion) {
            assertThatThrownBy(() -> LargeImages.open(file, 4).compute(session))
                    .hasMessageContaining("transparent pixels");
        }
        assertThat(new Image("stored", EncodedImage.withoutLayers("stored", image.bytes()))
                        .raster()
                        .width())
                .isEqualTo(9);
    }
}
