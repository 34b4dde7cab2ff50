package io.akkord.stream.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.stream.value.StreamException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MediaFormatTest {

    @TempDir
    Path directory;

    private List<String> lines(String bytes) throws Exception {
        Files.writeString(directory.resolve("a"), bytes + "\n", ISO_8859_1);
        return new SourceReader(Folder.of(directory.toString())).after(0);
    }

    @Test
    void imagesAndDocumentsAreNotCutIntoLines() {
        Map.of(
                        "JPEG", "\377\330\377\340\0\20JFIF\0",
                        "PNG", "\211PNG\r\n\32\n\0\0\0\rIHDR",
                        "GIF", "GIF89a\100\37\100\37\367\0\0",
                        "TIFF", "MM\0*\0\0\0\10",
                        "WebP", "RIFF\n\1\0\0WEBPVP8L",
                        "HEIC", "\0\0\0\30ftypheic\0\0\0\0",
                        "PDF", "%PDF-1.7\n1 0 obj")
                .forEach((format, bytes) -> assertThatThrownBy(() -> lines(bytes))
                        .isInstanceOf(StreamException.class)
                        .hasMessageContainingAll("/a is a " + format, "wholeFiles()", "matching("));
    }

    @Test
    void textsThatBeginLikeThemAreRead() throws Exception {
        for (String text : List.of(
                "GIF89a is a format",
                "GIF89a\0011\0012\0013",
                "II* is a grade",
                "RIFF and WEBP",
                "the ftypheic box",
                "%PDF-files",
                "\377\376I\0I\0*\0\n\0")) {
            assertThat(lines(text)).as(text).hasSize(1);
        }
    }
}
