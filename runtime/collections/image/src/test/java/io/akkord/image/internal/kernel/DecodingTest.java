package io.akkord.image.internal.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.image.TestImages;
import io.akkord.image.raster.Raster;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecodingTest {

    private static final int WIDTH = 67;
    private static final int HEIGHT = 41;
    private static final List<Kernel> KERNELS = List.of(Kernel.load(), new JdkDecoding());

    /** Returns slopes that differ by direction and channel, as they are at the middle of each square of a side. */
    private static Raster slopes(int channels, int side) {
        Raster raster = Raster.black((WIDTH + side - 1) / side, (HEIGHT + side - 1) / side, channels);
        for (int at = 0; at < raster.pixels().length; at++) {
            int x = at / channels % raster.width() * side + side / 2;
            int y = at / channels / raster.width() * side + side / 2;
            raster.pixels()[at] = (byte) (x + 2 * y + 40 * (at % channels));
        }
        return raster;
    }

    private static Raster decode(Kernel kernel, byte[] file, long mostPixels, int reduction) {
        try (Picture picture =
                kernel.decode("photo", file, new Decoding(mostPixels, true, reduction, Layers.IGNORED))) {
            return picture.raster();
        }
    }

    @ParameterizedTest
    @CsvSource({"1,1", "1,2", "1,4", "1,8", "3,1", "3,2", "3,4", "3,8"})
    void aReducedJpegIsUprightAndItsSidesAreRoundedUp(int channels, int reduction) {
        for (int orientation = 0; orientation <= 8; orientation++) {
            byte[] file = JpegFile.of(slopes(channels, 1), orientation);
            Raster expected = new OddImage("photo", file, slopes(channels, reduction), orientation).upright();
            for (Kernel kernel : KERNELS) {
                Raster actual = decode(kernel, file, Long.MAX_VALUE, reduction);
                String what = "orientation " + orientation + " by " + kernel.name();
                assertThat(actual.toString()).as(what).isEqualTo(expected.toString());
                // The squares at the edges are incomplete, so their middles are elsewhere.
                assertThat(TestImages.apart(actual, expected)).as(what).isLessThanOrEqualTo(4 + 3 * reduction / 2);
            }
        }
    }

    @Test
    void aReductionAveragesFineLinesInsteadOfSkippingThem() {
        Raster lines = Raster.black(16, 16, 1);
        for (int at = 1; at < lines.pixels().length; at += 2) {
            lines.pixels()[at] = (byte) 200;
        }
        for (Kernel kernel : KERNELS) {
            assertThat(decode(kernel, JpegFile.of(lines, 1), Long.MAX_VALUE, 8).sample(1, 1, 0))
                    .as(kernel.name())
                    .isBetween(97, 103);
        }
    }

    @Test
    void theLimitCountsThePixelsAfterTheReductionWhichOnlyAJpegHas() {
        byte[] jpeg = JpegFile.of(slopes(3, 1), 1);
        byte[] png = TestImages.encode(slopes(3, 1), "png");
        for (Kernel kernel : KERNELS) {
            assertThat(decode(kernel, jpeg, 9 * 6, 8)).hasToString("Raster[9x6x3]");
            assertThatThrownBy(() -> decode(kernel, jpeg, 9 * 6 - 1, 8))
                    .hasMessageContaining("67x41 pixels and 9x6 when reduced, more than the limit of 53");
            assertThat(decode(kernel, png, WIDTH * HEIGHT, 8)).isEqualTo(slopes(3, 1));
            assertThatThrownBy(() -> decode(kernel, png, 9 * 6, 8)).hasMessageContaining("67x41 pixels, more than");
        }
    }

    @Test
    void aReductionThatDecodersLackIsRefused() {
        assertThatThrownBy(() -> new Decoding(1, true, 3, Layers.IGNORED)).hasMessageContaining("use 1, 2, 4 or 8");
    }
}
