package io.akkord.array.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ZarrJsonTest {

    @Test
    void nanAndInfinityAreReadAsPythonWritesThem() throws IOException {
        assertThat(ZarrJson.object("{\"a\": NaN, \"b\": Infinity, \"c\": -Infinity, \"d\": -0.0}")
                        .values())
                .containsExactly(Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, -0.0);
    }

    @Test
    void integersOfAnySizeAreExact() throws IOException {
        assertThat(ZarrJson.object("{\"a\": 1, \"b\": 18446744073709551615}").values())
                .containsExactly(BigInteger.ONE, new BigInteger("18446744073709551615"));
    }

    @Test
    void keysKeepTheirOrder() throws IOException {
        assertThat(ZarrJson.object("{\"z\": [true, null, \"\\u00e4\"], \"a\": {\"y\": 1.5, \"b\": []}}"))
                .hasToString("{z=[true, null, \u00e4], a={y=1.5, b=[]}}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{", "{\"a\": [1", "{\"a\":", "{} {}", "{\"a\": 1,}"})
    void anythingButOneObjectIsRefused(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ZarrJson.object(text))
                .withMessageStartingWith("it is not a JSON object");
    }
}
