package io.akkord.formats.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DateTimeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeParserTest {

    @ParameterizedTest
    @ValueSource(strings = {"2/2/-2024", "15.-2.2024", "15 Feb -2024", "2024--2-15"})
    void aNegativeNumberInADateIsNotReadAsAPositiveOne(String text) {
        assertThatThrownBy(() -> JavaTimes.date(text)).isInstanceOf(DateTimeException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"15-Feb.-2024", "Feb.-15-2024", "15. 2. 2024", "Feb. 15, 2024"})
    void twoMarksMayStandBetweenThePartsOfADate(String text) {
        assertThat(JavaTimes.date(text)).isEqualTo("2024-02-15");
    }

    @Test
    void anOffsetHasAtMostEighteenHours() {
        assertThat(JavaTimes.instant("2024-02-15 18:00 +1800")).isEqualTo("2024-02-15T00:00:00Z");
        assertThatThrownBy(() -> JavaTimes.instant("2024-02-15 18:00 +1801")).isInstanceOf(DateTimeException.class);
    }
}
