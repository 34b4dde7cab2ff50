package io.akkord.core.await;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SignalIdsTest {
    /** Ten signals arrive, and the senders of the even ones have given keys. */
    private static List<Long> rememberedAfterSignalsEvery(long millis, int latest) {
        SignalIds ids = new SignalIds();
        for (long id = 0; id < 10; id++) {
            ids.add(id);
            if (id % 2 == 1) {
                ids.mayForget(id, id * millis);
            }
        }
        PackedWriter out = new PackedWriter();
        ids.writeTo(out);
        SignalIds restored = new SignalIds();
        restored.readFrom(new PackedReader(out.toBytes()));
        SignalIds next = new SignalIds();
        restored.passOn(next, latest);
        return LongStream.range(0, 10).filter(next::contains).boxed().toList();
    }

    @Test
    void aNextRunRemembersAllGivenKeysAndTheLatestOtherSignals() {
        assertThat(rememberedAfterSignalsEvery(3_600_000, 3)).containsExactly(0L, 2L, 4L, 6L, 7L, 8L, 9L);
    }

    @Test
    void aNextRunRemembersEverySignalOfTheLastMinute() {
        assertThat(rememberedAfterSignalsEvery(10_000, 1)).containsExactly(0L, 2L, 4L, 5L, 6L, 7L, 8L, 9L);
    }
}
