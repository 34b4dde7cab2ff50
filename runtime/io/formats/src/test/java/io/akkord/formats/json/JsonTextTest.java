package io.akkord.formats.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Optional;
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
    void anOptionalComponentMustNotStayEmptyBesideASimilarField() throws IOException {
        byte[] json = "{'name':'Ada','email':'a','age':3,'address2':'b','address':'c'}"
                .replace('\'', '"')
                .getBytes(UTF_8);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> JsonText.parse(Contact.class, json))
                .withMessageContainingAll("component emial", "field email", "@JsonIgnoreProperties");
        assertThat(JsonText.parse(Unrelated.class, json)).isEqualTo(new Unrelated(Optional.empty(), Optional.of("c")));
    }

    @JsonIgnoreProperties("email")
    record Unrelated(Optional<String> emial, Optional<String> address) {}
}
