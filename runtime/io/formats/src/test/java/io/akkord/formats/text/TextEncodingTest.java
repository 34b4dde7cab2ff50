package io.akkord.formats.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextEncodingTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Müller Straße „Fuß“",
                "cœur élève où l’été Œuvre",
                "¿Qué año? ¡Sí! Nº 1ª 1ºandar 2.ºizq",
                "São João ações",
                "più così perché È",
                "Søren Ærø Åse",
                "Sigurður Guðmundsson",
                "Þórshöfn Mývatn Alþingi",
                "£5 £m £million €uro ¥100",
                "m³ kg/m³ m³h µg 20°C ½ ±3",
                "Intel®Core™ it´s a–b",
                "Tõnu Emajõgi Põltsamaa võõras Šiauliai Novotný",
                "Camões informações põe Gonçalves Simões AÇÕES razões",
                "août sûreté dû brûlé mûre fût coûts piqûre",
                "dateÉmission"
            })
    void eachWordOfAWesternTextIsReadAsWindows1252(String words) throws IOException {
        for (String word : words.split(" ")) {
            byte[] bytes = (word + " é\n").getBytes(WesternText.CHARSET);
            assertThat(TextEncoding.of(bytes, Optional.empty()).decode(bytes, 0, bytes.length))
                    .startsWith(word);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1250, Łódź Gdańsk Wrocław Michał Dąbrowski Żory Śląsk Dvořák České Petrović Bucureşti",
        "ISO-8859-2, Łukasz Wiśniewski",
        "windows-1250, Győr Gödöllő vevő Budapestről előzmény időszak Szűcs műszaki egyszerű GYŐR",
        "windows-1254, İstanbul Ayşe Yılmaz Erdoğan Şahin",
        "MacRoman, Paré Zürich-Genève café",
        "IBM850, Köln Müller Bär",
        "windows-1251, Москва",
        "windows-1253, Αθήνα",
        "Shift_JIS, 東京"
    })
    void eachWordOfAnotherCodePageIsAQuestion(String charset, String words) {
        for (String word : words.split(" ")) {
            assertThatThrownBy(() -> TextEncoding.of(word.getBytes(charset), Optional.empty()), word)
                    .hasMessageContaining("probably not western");
        }
    }

    @Test
    void aGuessOfWindows1252EndsWhereUtf8Follows() throws IOException {
        TextEncoding guess = TextEncoding.of("café".getBytes(ISO_8859_1), Optional.empty());
        byte[] later = "Köln".getBytes(UTF_8);

        assertThatThrownBy(() -> guess.decode(later, 0, later.length)).hasMessage("character 2 is not windows-1252");
        assertThatThrownBy(guess.toUtf8(new ByteArrayInputStream(later), "mixed")::readAllBytes)
                .hasMessage("mixed");
    }
}
