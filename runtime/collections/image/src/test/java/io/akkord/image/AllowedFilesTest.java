package io.akkord.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.execution.inline.InlineSession;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AllowedFilesTest {
    private final InlineSession session = new InlineSession();

    @TempDir
    Path folder;

    @Test
    void anImageOutsideOfTheWorkersFoldersIsNeitherReadNorSkippedNorWritten() throws IOException {
        Path file = Files.createDirectory(folder.resolve("in")).resolve("a.png");
        ImageIO.write(new BufferedImage(2, 2, BufferedImage.TYPE_INT_RGB), "png", file.toFile());
        ImageBag images = Images.files(file.toString()).onDamage(OnDamage.SKIP);
        for (List<String> allowed : List.of(List.of(folder + "/out"), List.<String>of())) {
            onWorker(allowed, () -> {
                assertRefused(() -> session.compute(images.rasters()));
                assertRefused(() -> LargeImages.open(file, 16));
                assertRefused(() -> Images.files(folder + "/in/*.png"));
            });
        }
        Files.createSymbolicLink(Files.createDirectory(folder.resolve("links")).resolve("in"), file.getParent());
        onWorker(
                List.of(folder + "/links"),
                () -> assertRefused(() -> Images.in(session).list(folder + "/links")));
        onWorker(List.of(folder + "/in"), () -> {
            assertThat(session.compute(images.rasters())).hasSize(1);
            assertRefused(() -> session.compute(images.saving(folder.resolve("out"), "png")));
        });
    }

    private static void assertRefused(Runnable task) {
        assertThatThrownBy(task::run).hasMessageContaining("akkord.files.allow");
    }

    private void onWorker(List<String> allowed, Runnable task) {
        try (Provisions worker = new Provisions(folder, new Provisions.Limits(1 << 20, 1, allowed), bytes -> {})) {
            new WorkerEnvironment(worker).bind().run(() -> task.run());
        }
    }
}
