package io.akkord.samples.words;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.api.Session;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WordExchangeTest {
    @Test
    void eachWordIsCountedByOneCounter() {
        try (Session inline = Akkord.inline()) {
            List<Map<String, Long>> counts =
                    inline.compute(WordExchange.count(List.of("to be or", "not to be", "be"), 3));
            assertThat(counts.stream().flatMap(each -> each.entrySet().stream()))
                    .containsExactlyInAnyOrder(
                            Map.entry("to", 2L), Map.entry("be", 3L), Map.entry("or", 1L), Map.entry("not", 1L));
        }
    }
}
