package io.akkord.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.image.raster.ImageException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileNamesTest {

    @TempDir
    Path folder;

    /** What a program without a locale does, as cron, containers and systemd start it. */
    static final class Lists {

        private Lists() {}

        public static void main(String[] folders) {
            try {
                System.out.println(Images.files(folders).size() + " image");
            } catch (ImageException e) {
                System.out.println(e.getMessage());
            }
        }
    }

    @Test
    void withoutALocaleNamesWithOtherLettersWorkOrTheRemedyIsSaid() throws Exception {
        Path file = Path.of(URI.create(folder.toUri() + "M%C3%BCller.jpeg"));
        Files.write(file, TestImages.encode(TestImages.of(8, 8, 1, 1), "jpeg"));
        assertThat(lists(folder.toString())).containsAnyOf("1 image", "set LANG=C.UTF-8 and unset LC_ALL");
        assertThat(lists(folder + "/*.jpeg")).containsAnyOf("1 image", "set LANG=C.UTF-8 and unset LC_ALL");
    }

    private static String lists(String text) throws IOException, InterruptedException {
        ProcessBuilder java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xlog:disable",
                "-cp",
                System.getProperty("java.class.path"),
                Lists.class.getName(),
                text);
        java.environment().put("LC_ALL", "C");
        Process process = java.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }
}
