package io.akkord.formats.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTextTest {

    @ParameterizedTest
    @ValueSource(strings = {"0000007b7b227469", "00007b00", "0000003100"})
    void bytesThatBeginWithZerosAreABadRecordAndNoFailureToRead(String hex) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JsonText.parse(Object.class, HexFormat.of().parseHex(hex)))
                .withMessageContaining("not JSON in UTF-8");
    }

    @Test
    void aDamagedNameIsNotTakenForOneThatWasReadBefore() throws IOException {
        JsonText.parse(Object.class, HexFormat.of().parseHex("7b226c223a317d"));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> JsonText.parse(Object.class, HexFormat.of().parseHex("7b22ffff6c223a317d")));
    }

    record Contact(String name, Optional<String> emial, Optional<String> phone, Optional<String> address) {}

    @Test
    void anOptionalComponentThatStaysEmptyBesideASimilarFieldIsReportedOnce() throws IOException {
        List<String> warnings = new ArrayList<>();
        Logger log = Logger.getLogger(Misspellings.class.getName());
        log.setFilter(line -> !warnings.add(line.getMessage()));
        byte[] json = "{'name':'Ada','email':'a','age':3,'address2':'b','address':'c'}"
                .replace('\'', '"')
                .getBytes(UTF_8);
        try {
            JsonText.parse(Contact.class, json);
            JsonText.parse(Contact.class, json);
        } finally {
            log.setFilter(null);
        }

        assertThat(warnings).singleElement().asString().contains("component emial", "field email");
    }
}
