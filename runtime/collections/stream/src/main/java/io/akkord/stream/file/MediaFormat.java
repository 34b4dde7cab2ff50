package io.akkord.stream.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.akkord.formats.text.BinaryFormat;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The images and documents that a {@link Folder} refuses to cut into lines, whatever the decoder is. A signature of
 * letters also needs the binary fields that follow it, so that a text may begin with the name of a format.
 */
enum MediaFormat {
    JPEG("\\xff\\xd8\\xff[\\xc0-\\xff]", "a JPEG image"),
    PNG("\\x89PNG\\r\\n\\x1a\\n", "a PNG image"),
    GIF("GIF8[79]a(.{6}\\x00|.[\\x00-\\x08].[\\x00-\\x08][\\x80-\\xff])", "a GIF image"),
    TIFF("II[*+]\\x00|MM\\x00[*+]", "a TIFF image"),
    WEBP("RIFF.{4}WEBPVP8[ LX]", "a WebP image"),
    HEIC("\\x00\\x00..ftyp(he[iv][cxms]|mif1|msf1)", "a HEIC image"),
    AVIF("\\x00\\x00..ftypavi[fs]", "an AVIF image");

    private final Pattern signature;
    private final String description;

    MediaFormat(String signature, String description) {
        this.signature = Pattern.compile(signature, Pattern.DOTALL);
        this.description = description;
    }

    static void refuse(LogFile file) throws IOException {
        describe(file.head()).ifPresent(what -> {
            throw new StreamException(file.url() + " is " + what + ", which has no lines; call wholeFiles() on the"
                    + " Folder to read each file as one record, or select the text files with matching(...)");
        });
    }

    private static Optional<String> describe(byte[] head) {
        String bytes = new String(head, ISO_8859_1);
        return Arrays.stream(values())
                .filter(format -> format.signature.matcher(bytes).lookingAt())
                .map(format -> format.description)
                .findFirst()
                .or(() -> BinaryFormat.of(head).filter(BinaryFormat.PDF::equals).map(pdf -> "a PDF document"));
    }
}
