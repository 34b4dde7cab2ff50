package io.akkord.image.internal.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.image.TestImages;
import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** OpenCV is the oracle of what is written in Java. */
class KernelsAgreeTest {

    @TestFactory
    Stream<DynamicTest> theStepsForSixteenBitsGiveWhatOpenCvGivesForBytes() {
        return Stream.of(
                        new ImageStep.Threshold(90),
                        new ImageStep.Otsu(),
                        new ImageStep.Canny(50, 150),
                        new ImageStep.Canny(20, 400))
                .map(step -> DynamicTest.dynamicTest(step.toString(), () -> {
                    for (int seed = 0; seed < 4; seed++) {
                        Raster gray = TestImages.of(90 + seed, 61 + 3 * seed, 1, seed);
                        assertThat(JavaSteps.apply(gray, step))
                                .as("seed %d", seed)
                                .isEqualTo(TestImages.apply(Kernel.load(), gray, step));
                    }
                }));
    }

    @Test
    void aCropInJavaIsThatOfOpenCv() {
        ImageStep.Crop crop = new ImageStep.Crop(3, 5, 20, 11);
        for (Raster raster : List.of(TestImages.of(90, 61, 3, 1), TestImages.of16Bits(91, 64, 1, 2))) {
            assertThat(Cropping.crop(raster, crop)).isEqualTo(TestImages.apply(Kernel.load(), raster, crop));
        }
    }

    @Test
    void bothReadWhatTheJdkWrites() {
        for (String format : List.of("png", "bmp", "tiff")) {
            for (int channels : new int[] {1, 3}) {
                Raster raster = TestImages.of(37, 23, channels, 5);
                byte[] encoded = TestImages.encode(raster, format);
                for (Kernel kernel : List.of(Kernel.load(), new JdkDecoding())) {
                    try (Picture picture = kernel.decode("a." + format, encoded, 10_000)) {
                        assertThat(picture.raster())
                                .as("%s by %s", format, kernel.name())
                                .isEqualTo(raster);
                    }
                }
            }
        }
    }

    @Test
    void pngAndTiffKeep16BitsAndOtherFormatsTheUpperBytes() {
        for (int channels : new int[] {1, 3}) {
            Raster raster = TestImages.of16Bits(37, 23, channels, 5);
            try (Picture wide = Kernel.load().of(raster);
                    Picture bytes = Kernel.load().of(Depth.upperBytes(raster))) {
                assertThat(wide.raster()).isEqualTo(raster);
                for (String format : List.of("png", "tiff", "tif")) {
                    assertBothRead(wide.encode(format, 90), raster, format + " of OpenCV");
                    assertBothRead(TestImages.encode(raster, format), raster, format + " of the JDK");
                }
                for (String format : List.of("jpeg", "bmp", "webp")) {
                    assertThat(wide.encode(format, 90)).as(format).isEqualTo(bytes.encode(format, 90));
                }
            }
        }
    }

    private static void assertBothRead(byte[] file, Raster expected, String what) {
        for (Kernel kernel : List.of(Kernel.load(), new JdkDecoding())) {
            try (Picture picture = kernel.decode(what, file, new Decoding(10_000, true, 1, Layers.IGNORED))) {
                assertThat(picture.raster()).as("%s by %s", what, kernel.name()).isEqualTo(expected);
            }
        }
    }

    @Test
    void bothReadFaxes() throws IOException {
        BufferedImage page = new BufferedImage(67, 40, BufferedImage.TYPE_BYTE_BINARY);
        Random random = new Random(4);
        for (int i = 0; i < 67 * 40; i++) {
            page.getRaster().setSample(i % 67, i / 67, 0, random.nextInt(9) / 8);
        }
        for (String compression : List.of("CCITT RLE", "CCITT T.4", "CCITT T.6")) {
            byte[] fax = encode(page, compression);
            for (Kernel kernel : List.of(Kernel.load(), new JdkDecoding())) {
                try (Picture picture = kernel.decode("fax.tif", fax, 10_000)) {
                    Raster read = picture.raster();
                    for (int i = 0; i < 67 * 40; i++) {
                        assertThat(read.sample(i % 67, i / 67, 0))
                                .as("pixel %d, %s by %s", i, compression, kernel.name())
                                .isEqualTo(255 * page.getRaster().getSample(i % 67, i / 67, 0));
                    }
                }
            }
        }
    }

    private static byte[] encode(BufferedImage page, String compression) throws IOException {
        var bytes = new ByteArrayOutputStream();
        ImageWriter writer = ImageIO.getImageWritersByFormatName("tiff").next();
        try (var out = ImageIO.createImageOutputStream(bytes)) {
            ImageWriteParam settings = writer.getDefaultWriteParam();
            settings.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
            settings.setCompressionType(compression);
            writer.setOutput(out);
            writer.write(null, new IIOImage(page, null, null), settings);
        } finally {
            writer.dispose();
        }
        return bytes.toByteArray();
    }

    @Test
    void aStepOutsideTheImageIsRefused() {
        Raster raster = TestImages.of(10, 10, 3, 1);
        assertThatThrownBy(() -> TestImages.apply(Kernel.load(), raster, new ImageStep.Crop(5, 5, 6, 5)))
                .isInstanceOf(ImageException.class)
                .hasMessageContaining("6x5 at 5,5 is not within the image, which is 10x10");
    }

    @Test
    void greyAfterAnotherColourSpaceIsRefused() {
        Raster raster = TestImages.of(10, 10, 3, 1);
        assertThatThrownBy(() -> TestImages.apply(
                        Kernel.load(), raster, new ImageStep.Convert(ImageStep.ColourSpace.HSV), new ImageStep.Grey()))
                .isInstanceOf(ImageException.class)
                .hasMessageContaining("put this step before the conversion");
    }
}
