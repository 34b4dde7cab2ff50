package io.akkord.cluster.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ValueViewTest {

    private record Place(String town, Optional<Integer> floor) {}

    private static class Named {
        private final String name = "Ada";
    }

    /** Its state is in private fields, of which one has a getter, and a getter has no field. */
    private static final class Score extends Named {
        private final int points = 42;
        private final Place place = new Place("Bern", Optional.of(3));
        private final transient int cached = 7;

        public int getPoints() {
            return points;
        }

        public int getDoubled() {
            return 2 * points + cached;
        }
    }

    @Test
    void anObjectIsShownByAllItsFieldsAndNothingElse() {
        String fields = "{\"name\":\"Ada\",\"points\":42,\"place\":{\"town\":\"Bern\",\"floor\":3}}";
        assertThat(ValueView.text(new Score())).isEqualTo(fields);
        assertThat(ValueView.json(new Score())).isEqualTo(fields);
        assertThat(ValueView.json(List.of(new Named()))).isEqualTo("[{\"name\":\"Ada\"}]");
    }

    @Test
    void textsNumbersAndDatesAreShownAsPeopleWriteThem() {
        assertThat(ValueView.text("a \"b\"")).isEqualTo("a \"b\"");
        assertThat(ValueView.json("a \"b\"")).isEqualTo("\"a \\\"b\\\"\"");
        assertThat(ValueView.text(new BigDecimal("1.50"))).isEqualTo("1.50");
        assertThat(ValueView.json(Map.of("day", LocalDate.of(2026, 1, 31)))).isEqualTo("{\"day\":\"2026-01-31\"}");
    }

    @Test
    void halfOfASurrogatePairIsEscapedSoThatPrintingDoesNotChangeIt() {
        assertThat(ValueView.json("a\ud83d")).isEqualTo("\"a\\ud83d\"");
        assertThat(ValueView.text(List.of("a\ud83d"))).isEqualTo("[\"a\\ud83d\"]");
        assertThat(Json.object().put("message", "a\ud83d")).hasToString("{\"message\":\"a\\ud83d\"}");
    }
}
