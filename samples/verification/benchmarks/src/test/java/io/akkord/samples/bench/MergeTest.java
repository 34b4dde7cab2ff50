package io.akkord.samples.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class MergeTest {

    @Test
    void theOneTakesTheResultsOfTheMany() {
        try (Session inline = new InlineSession()) {
            assertThat(inline.compute(Merge.graph(1000))).isEqualTo(Merge.expected(1000));
        }
    }
}
