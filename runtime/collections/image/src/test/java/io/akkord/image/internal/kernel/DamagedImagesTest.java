package io.akkord.image.internal.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.image.TestImages;
import io.akkord.image.internal.format.ImageHeader;
import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.Raster;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DamagedImagesTest {

    private static final List<Kernel> BOTH = List.of(Kernel.load(), new JdkDecoding());
    private static final Raster IMAGE = TestImages.of(64, 48, 3, 1);

    @Test
    void aBombIsRefusedByItsHeader() {
        byte[] bomb = TestImages.encode(IMAGE, "png");
        ByteBuffer.wrap(bomb).putInt(16, 60_000).putInt(20, 60_000);
        for (Kernel kernel : BOTH) {
            assertThatThrownBy(() -> kernel.decode("bomb.png", bomb, 1_000_000))
                    .isInstanceOf(ImageException.class)
                    .hasMessageContaining("bomb.png has 60000x60000 pixels, more than the limit of 1000000");
        }
    }

    @Test
    void theSizesOfAllFormatsAreReadFromTheirHeaders() {
        for (String format : List.of("png", "jpeg", "bmp", "tiff", "webp")) {
            byte[] encoded;
            try (Picture picture = Kernel.load().of(IMAGE)) {
                encoded = picture.encode(format, 80);
            }
            ImageHeader header = ImageHeader.check("a." + format, encoded, 64 * 48);
            assertThat(List.of(header.width(), header.height())).as(format).containsExactly(64, 48);
            assertThatThrownBy(() -> ImageHeader.check("a." + format, encoded, 64 * 48 - 1))
                    .hasMessageContaining("64x48");
        }
    }

    @Test
    void whatIsCutOffIsSaidToBeDamagedWithItsName() {
        for (String format : List.of("png", "jpeg")) {
            byte[] encoded = TestImages.encode(IMAGE, format);
            for (int length : new int[] {0, 1, 3, 20, encoded.length / 2, encoded.length - 30}) {
                for (Kernel kernel : BOTH) {
                    assertThatThrownBy(() -> kernel.decode("cut." + format, Arrays.copyOf(encoded, length), 1 << 20))
                            .as("%s, %d bytes of %d, by %s", format, length, encoded.length, kernel.name())
                            .isInstanceOf(ImageException.class)
                            .hasMessageContaining("cut." + format);
                }
            }
        }
    }

    @Test
    void aFileThatIsNoImageIsNamedAsWhatItIs() {
        Map<String, String> causes = Map.of(
                "\0\0\0\u0018ftypheic", "convert it to JPEG",
                "\0\5\u0016\7\0\2\0\0", "attributes that macOS keeps",
                "no image", "its format is unknown");
        causes.forEach((begin, cause) -> {
            byte[] file = Arrays.copyOf(begin.getBytes(StandardCharsets.ISO_8859_1), 200);
            for (Kernel kernel : BOTH) {
                assertThatThrownBy(() -> kernel.decode("a.jpg", file, 1 << 20))
                        .isInstanceOf(ImageException.class)
                        .hasMessageStartingWith("the image a.jpg cannot be read: ")
                        .hasMessageContaining(cause);
            }
        });
    }

    @Test
    void anImageThatAFormatCannotHoldIsRefusedWithTheLimit() {
        for (Kernel kernel : BOTH) {
            try (Picture wide = kernel.of(Raster.black(66_000, 1, 1))) {
                assertThatThrownBy(() -> wide.encode("webp", 90)).hasMessageContaining("16383 at most");
                assertThatThrownBy(() -> wide.encode("jpeg", 90)).hasMessageContaining("65500 at most");
                assertThat(wide.encode("png", 90)).isNotEmpty();
            }
        }
    }

    @Test
    void aLongRunOfSamplesWhereSegmentsShouldBeIsDamage() {
        byte[] file = new byte[200_000];
        for (int at = 0; at < file.length; at += 2) {
            file[at] = (byte) 0xff;
        }
        file[1] = (byte) 0xd8;
        for (Kernel kernel : BOTH) {
            assertThatThrownBy(() -> kernel.decode("a.jpg", file, 1 << 20)).isInstanceOf(ImageException.class);
        }
    }

    @Test
    void noiseNeverGivesAnythingButAnImageOrItsError() {
        Random random = new Random(3);
        byte[] encoded = TestImages.encode(IMAGE, "jpeg");
        for (int i = 0; i < 300; i++) {
            byte[] noisy = encoded.clone();
            for (int flips = 0; flips < 4; flips++) {
                noisy[random.nextInt(noisy.length)] = (byte) random.nextInt();
            }
            for (Kernel kernel : BOTH) {
                try (Picture picture = kernel.decode("noisy.jpg", noisy, 1 << 20)) {
                    assertThat(picture.raster().width()).isPositive();
                } catch (ImageException e) {
                    assertThat(e).hasMessageContaining("noisy.jpg");
                }
            }
        }
    }
}
