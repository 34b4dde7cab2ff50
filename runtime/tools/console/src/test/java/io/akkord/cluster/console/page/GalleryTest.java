package io.akkord.cluster.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.output.Json;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GalleryTest {

    @Test
    void aLargePhotoIsShownAsAThumbnailAndALargeFileThatIsNoImageIsLeftOut(@TempDir Path folder) throws IOException {
        BufferedImage photo = new BufferedImage(960, 240, BufferedImage.TYPE_INT_RGB);
        photo.setRGB(0, 0, 960, 240, new Random(1).ints(960 * 240).toArray(), 0, 960);
        ImageIO.write(photo, "png", folder.resolve("photo.png").toFile());
        Files.write(folder.resolve("zeros.jpg"), new byte[200_000]);

        List<Json> shown = Gallery.newest(folder);

        assertThat(shown).singleElement().asString().contains("photo.png", "data:image/jpeg;base64,");
        String data = shown.get(0).toString().replaceFirst("(?s).*base64,", "").replaceFirst("(?s)\".*", "");
        BufferedImage thumbnail =
                ImageIO.read(new ByteArrayInputStream(Base64.getDecoder().decode(data)));
        assertThat(List.of(thumbnail.getWidth(), thumbnail.getHeight())).containsExactly(480, 120);
    }
}
