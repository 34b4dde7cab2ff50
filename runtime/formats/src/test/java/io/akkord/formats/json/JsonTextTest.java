package io.akkord.formats.json;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.util.HexFormat;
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
}
