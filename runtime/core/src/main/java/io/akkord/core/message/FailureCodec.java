package io.akkord.core.message;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.util.stream.Stream;

/** A {@link Failure} as packed bytes, as snapshots and the literals of tasks that recover hold it. */
public final class FailureCodec {

    private FailureCodec() {}

    public static PackedWriter write(PackedWriter out, Failure failure) {
        out.text(failure.type())
                .text(failure.message())
                .unsigned(failure.stack().size());
        failure.stack().forEach(out::text);
        out.unsigned(failure.causes().size());
        failure.causes().forEach(cause -> write(out, cause));
        return out;
    }

    public static Failure read(PackedReader in) {
        return new Failure(
                in.text(),
                in.text(),
                Stream.generate(in::text).limit(in.unsignedInt()).toList(),
                Stream.generate(() -> read(in)).limit(in.unsignedInt()).toList());
    }
}
