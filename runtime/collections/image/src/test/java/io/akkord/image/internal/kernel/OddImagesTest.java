package io.akkord.image.internal.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.array.Block;
import io.akkord.array.Chunks;
import io.akkord.array.Create;
import io.akkord.array.DType;
import io.akkord.array.Region;
import io.akkord.execution.inline.InlineSession;
import io.akkord.image.TestImages;
import io.akkord.image.internal.tile.FullDepthFile;
import io.akkord.image.internal.tile.TileSteps;
import io.akkord.image.internal.tile.UprightFile;
import io.akkord.image.raster.Raster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Files of all kinds that formats allow, made at random, show what was drawn: by both kernels, and by their parts. */
class OddImagesTest {

    private static final int FILES = 400;

    @TempDir
    Path folder;

    private interface Maker {
        OddImage of(Random random) throws IOException;
    }

    @TestFactory
    Stream<DynamicTest> filesShowWhatWasDrawn() {
        return Stream.of(
                DynamicTest.dynamicTest("PNG", () -> check(PngFile::of)),
                DynamicTest.dynamicTest("TIFF", () -> check(TiffFile::of)),
                DynamicTest.dynamicTest("BMP", () -> check(BmpFile::of)),
                DynamicTest.dynamicTest("GIF", () -> check(GifFile::of)),
                DynamicTest.dynamicTest("JPEG", () -> check(JpegFile::of)));
    }

    private void check(Maker maker) throws IOException {
        for (int seed = 0; seed < FILES; seed++) {
            // The first numbers of neighbouring seeds are almost equal, so they would all choose one kind of file.
            Random random = new Random(new SplittableRandom(seed).nextLong());
            OddImage image = maker.of(random);
            String name = "seed " + seed + ", " + image.name();
            Raster bytes = Depth.upperBytes(image.upright());
            for (Kernel kernel : List.of(Kernel.load(), new JdkDecoding())) {
                try (Picture picture =
                        kernel.decode(name, image.file(), new Decoding(1000, false, 1, Layers.IGNORED))) {
                    assertSame(picture.raster(), bytes, name + " by " + kernel.name());
                }
                try (Picture picture = kernel.decode(name, image.file(), new Decoding(1000, true, 1, Layers.IGNORED))) {
                    assertSame(picture.raster(), image.upright(), name + " with all bits by " + kernel.name());
                }
            }
            if (seed % 10 == 0) {
                assertSame(byParts(image, 1 + random.nextInt(9)), bytes, name + " by its parts");
                assertThat(valuesByParts(image, 1 + random.nextInt(9)))
                        .as(name)
                        .isEqualTo(TestImages.floats(image.upright()));
            }
        }
    }

    private static void assertSame(Raster actual, Raster expected, String what) {
        assertThat(actual.toString()).as(what).isEqualTo(expected.toString());
        assertThat(actual.pixels()).as(what).isEqualTo(expected.pixels());
        assertThat(actual.lowBytes().orElse(null))
                .as(what)
                .isEqualTo(expected.lowBytes().orElse(null));
    }

    private float[] valuesByParts(OddImage image, int side) throws IOException {
        try (InlineSession session = new InlineSession()) {
            UprightFile file = UprightFile.of(
                    Files.write(folder.resolve("image"), image.file()).toString(), Layers.IGNORED);
            long[] size = file.size();
            Chunks chunks = file.stored().channels() == 1
                    ? Chunks.regular(size, side, side)
                    : Chunks.regular(new long[] {size[0], size[1], 3}, side, side, 3);
            return Create.fromRegions(chunks, DType.FLOAT, new FullDepthFile(file))
                    .compute(session)
                    .floats();
        }
    }

    /** The image put together from squares, each read by itself. */
    private Raster byParts(OddImage image, int side) throws IOException {
        UprightFile file = UprightFile.of(
                Files.write(folder.resolve("image"), image.file()).toString(), Layers.IGNORED);
        int height = (int) file.size()[0];
        int width = (int) file.size()[1];
        int channels = file.stored().channels();
        Raster whole = Raster.black(width, height, channels);
        for (int top = 0; top < height; top += side) {
            for (int left = 0; left < width; left += side) {
                int[] shape = {Math.min(side, height - top), Math.min(side, width - left), channels};
                Block part = file.apply(new Region(
                        new long[] {top, left, 0},
                        channels == 1 ? new int[] {shape[0], shape[1]} : shape,
                        file.size()));
                put(TileSteps.raster(part), whole, left, top);
            }
        }
        return whole;
    }

    private static void put(Raster part, Raster whole, int left, int top) {
        int length = part.width() * part.channels();
        IntStream.range(0, part.height())
                .forEach(y -> System.arraycopy(
                        part.pixels(),
                        y * length,
                        whole.pixels(),
                        ((top + y) * whole.width() + left) * part.channels(),
                        length));
    }
}
