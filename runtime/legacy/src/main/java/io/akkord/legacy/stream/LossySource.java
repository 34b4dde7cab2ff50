package io.akkord.legacy.stream;

import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.StreamLog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Lets the batches that release 0.2 has recorded be repeated after an operator has accepted that their records are lost. */
public record LossySource(Source source) implements Source {

    @Override
    public String name() {
        return source.name();
    }

    @Override
    public String describe(Range range) {
        return source.describe(range);
    }

    @Override
    public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
        return source.survey(last, isFinal);
    }

    @Override
    public void read(Range range, Receiver each) throws Exception {
        source.read(range, new Receiver() {
            @Override
            public void accept(long offset, byte @Nullable [] bytes) throws Exception {
                each.accept(offset, bytes);
            }

            @Override
            public void acceptText(long offset, byte[] bytes, UnaryOperator<byte[]> toUtf8) throws Exception {
                each.acceptText(offset, bytes, toUtf8);
            }

            @Override
            public void lost(String description) {
                StreamLog.warn("A stream continues after an accepted loss: " + description);
            }
        });
    }
}
