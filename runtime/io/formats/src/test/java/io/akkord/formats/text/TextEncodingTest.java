package io.akkord.formats.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.internal.EncodedText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextEncodingTest {

    @ParameterizedTest
    @CsvSource({
        "windows-1252, Köln, 2",
        "windows-1257, Rīga, 2",
        "windows-1250, Wrocław, 5",
        "MacRoman, café, 4",
        "IBM850, Bär, 2",
        "windows-1251, Москва, 1",
        "Shift_JIS, 東京, 1"
    })
    void aLegacyEncodingIsRefusedWithThePositionUnlessItIsGiven(Charset charset, String city, int character)
            throws IOException {
        byte[] bytes = ("city\r\n" + city).getBytes(charset);

        assertThatThrownBy(() -> TextEncoding.of(bytes, Optional.empty()))
                .hasMessage("is not UTF-8 at line 2, character " + character);
        assertThatThrownBy(() -> EncodedText.decode(bytes))
                .hasMessage("is not UTF-8 at line 2, character " + character);
        assertThat(TextEncoding.of(bytes, Optional.of(charset)).decode(bytes, 0, bytes.length))
                .endsWith(city);
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-16LE, Oslo",
        "UTF-16BE, Oslo",
        "UTF-32LE, Oslo",
        "UTF-32BE, Oslo",
        "UTF-16LE, город",
        "UTF-16BE, город"
    })
    void wideTextNeedsItsMarkAlthoughItsBytesAreValidUtf8(Charset charset, String word) throws IOException {
        byte[] unmarked = (word + "\n").getBytes(charset);
        byte[] marked = ("\uFEFF" + word).getBytes(charset);

        assertThatThrownBy(() -> TextEncoding.of(unmarked, Optional.empty()))
                .hasMessageContaining("has a zero at line");
        assertThatThrownBy(() -> EncodedText.decode(unmarked)).hasMessageContaining("has a zero at line");
        assertThat(TextEncoding.of(marked, Optional.of(ISO_8859_1)).charset()).isEqualTo(charset);
        assertThat(EncodedText.decode(marked)).isEqualTo(word);
    }

    @Test
    void aDamagedCharacterAmongGoodOnesIsLeftToTheReader() throws IOException {
        byte[] bytes = "Köln Zürich x".getBytes(UTF_8);
        bytes[bytes.length - 1] = (byte) 0xe9;
        TextEncoding encoding = TextEncoding.of(bytes, Optional.empty());

        assertThatThrownBy(() -> encoding.decode(bytes, 0, bytes.length)).hasMessage("character 13 is not UTF-8");
    }
}
