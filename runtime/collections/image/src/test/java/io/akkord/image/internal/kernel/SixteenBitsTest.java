package io.akkord.image.internal.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.image.TestImages;
import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.ImageStep.ColourSpace;
import io.akkord.image.raster.Raster;
import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import org.bytedeco.javacpp.BytePointer;
import org.bytedeco.opencv.global.opencv_imgcodecs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** OpenCV's steps on bytes are the oracle of the steps on 16 bits. */
class SixteenBitsTest {

    private static final Raster COLOURS = TestImages.of(61, 47, 3, 1);
    private static final Raster GREYS = TestImages.of(61, 47, 1, 1);
    private static final Decoding FULL = new Decoding(10_000, true, 1, Layers.IGNORED);

    private static Raster apply(Raster raster, ImageStep step) {
        return TestImages.apply(Kernel.load(), raster, step);
    }

    static Stream<ImageStep> stepsThatKeepTheDepth() {
        return Stream.of(
                new ImageStep.Brightness(1.3),
                new ImageStep.Contrast(1.7),
                new ImageStep.Grey(),
                new ImageStep.Blur(2),
                new ImageStep.Sharpen(0.5, 1),
                new ImageStep.Rotate(20),
                new ImageStep.Convert(ColourSpace.HSV),
                new ImageStep.Convert(ColourSpace.LAB),
                new ImageStep.Convert(ColourSpace.YCRCB));
    }

    @ParameterizedTest
    @MethodSource("stepsThatKeepTheDepth")
    void aStepGivesTheSameFractionsOfWhiteAtBothDepths(ImageStep step) {
        Raster wide = apply(TestImages.times(COLOURS, 257), step);
        assertThat(wide.bits()).isEqualTo(16);
        assertThat(TestImages.apart(wide, TestImages.times(apply(COLOURS, step), 257)))
                .isLessThan(3 * 257);
    }

    @Test
    void mediansOfAnyRadiusUseBothBytes() {
        for (int radius : new int[] {1, 2, 3, 40}) {
            ImageStep median = new ImageStep.Median(radius);
            assertThat(apply(TestImages.times(COLOURS, 7), median))
                    .isEqualTo(TestImages.times(apply(COLOURS, median), 7));
        }
    }

    @Test
    void thresholdsAndEdgesAreFractionsOfWhiteAndGiveBytes() {
        for (ImageStep step : List.of(new ImageStep.Threshold(90), new ImageStep.Canny(50, 150))) {
            assertThat(apply(TestImages.times(GREYS, 257), step)).isEqualTo(apply(GREYS, step));
        }
    }

    @Test
    void thresholdsAndEdgesSeeTheLowerByte() {
        Raster dark = TestImages.times(GREYS, 1);
        assertThat(apply(dark, new ImageStep.Otsu())).isEqualTo(apply(GREYS, new ImageStep.Otsu()));
        assertThat(apply(dark, new ImageStep.Canny(50.5 / 257, 150.5 / 257)))
                .isEqualTo(apply(GREYS, new ImageStep.Canny(50, 150)));
        assertThat(apply(dark, new ImageStep.AdaptiveThreshold(9, 2.5 / 257)))
                .isEqualTo(apply(GREYS, new ImageStep.AdaptiveThreshold(9, 2.5)));
    }

    @Test
    void aChosenRangeBecomesBytes() {
        Raster values = Raster.of16Bits(2, 1, 3, new short[] {0, 100, 104, 500, 1120, (short) 65_535});
        ImageStep range = new ImageStep.RescaleIntensity(100, 1120);
        assertThat(TestImages.apply(Kernel.load(), values, range))
                .isEqualTo(new Raster(2, 1, 3, new byte[] {0, 0, 1, 100, -1, -1}));
        assertThatThrownBy(() -> TestImages.apply(Kernel.load(), GREYS, range))
                .isInstanceOf(ImageException.class)
                .hasMessageContaining("needs 16 bits, but the image has 8");
        assertThatThrownBy(() -> new ImageStep.RescaleIntensity(5, 5)).hasMessageContaining("use 0 to 4");
        assertThatThrownBy(() -> new ImageStep.RescaleIntensity(0, 65_536)).hasMessageContaining("1 to 65535");
    }

    @Test
    void everyValueIsCutToItsUpperByte() {
        short[] all = new short[1 << 16];
        IntStream.range(0, all.length).forEach(value -> all[value] = (short) value);
        Raster raster = Raster.of16Bits(256, 256, 1, all);
        try (OpenCvPicture wide = (OpenCvPicture) Kernel.load().of(raster);
                Picture bytes = wide.upperBytes()) {
            assertThat(bytes.raster()).isEqualTo(Depth.upperBytes(raster));
        }
    }

    @Test
    void openCvReadsTiffFilesWithAPredictor() {
        for (int channels : new int[] {1, 3}) {
            Raster raster = TestImages.of16Bits(30, 20, channels, 1);
            try (OpenCvPicture picture = (OpenCvPicture) Kernel.load().of(raster);
                    BytePointer out = new BytePointer()) {
                opencv_imgcodecs.imencode(".tiff", picture.image(), out);
                byte[] file = new byte[(int) out.limit()];
                out.get(file);
                try (Picture wide = Kernel.load().decode("a.tif", file, FULL);
                        Picture bytes = Kernel.load().decode("a.tif", file, 10_000)) {
                    assertThat(wide.raster()).isEqualTo(raster);
                    assertThat(bytes.raster()).isEqualTo(Depth.upperBytes(raster));
                }
            }
        }
    }

    @Test
    void negativeSamplesAreRefused() throws IOException {
        BufferedImage signed = ImageTypeSpecifier.createGrayscale(16, DataBuffer.TYPE_SHORT, true)
                .createBufferedImage(2, 2);
        signed.getRaster().setSample(1, 1, 0, -1000);
        var file = new ByteArrayOutputStream();
        ImageIO.write(signed, "tiff", file);
        for (Kernel kernel : List.of(Kernel.load(), new JdkDecoding())) {
            assertThatThrownBy(() -> kernel.decode("scan.tif", file.toByteArray(), FULL))
                    .hasMessageContaining("scan.tif cannot be read: it has negative samples");
        }
    }
}
