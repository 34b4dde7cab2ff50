package io.akkord.stream;

import static io.akkord.stream.StreamOptions.DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.stream.connect.Sink;
import io.akkord.stream.file.JsonFiles;
import io.akkord.stream.internal.plan.Rules;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StreamOptionsTest {

    private static final Sink<Object> SINK = JsonFiles.in("dead-letters");

    private final Rules rules = DEFAULT.withParallelism(7)
            .withMaxOutOfOrderness(Duration.ofSeconds(2))
            .withMaxClockSkew(Duration.ofSeconds(3))
            .withDeadLetterSink(SINK)
            .rules();

    @Test
    void eachOptionSetsItsOwnRule() {
        assertThat(rules.lanes()).isEqualTo(7);
        assertThat(rules.latenessMillis()).isEqualTo(2_000);
        assertThat(rules.aheadMillis()).isEqualTo(3_000);
        assertThat(rules.aside()).containsSame(SINK);
    }

    @Test
    void theEarlierNamesMeanTheSame() {
        StreamOptions earlier = DEFAULT.withLanes(7)
                .withMaxOutOfOrderness(Duration.ofSeconds(2))
                .withMaxClockSkew(Duration.ofSeconds(3))
                .settingAside(SINK);
        assertThat(earlier.rules()).isEqualTo(rules);
    }
}
