package io.akkord.core.await;

import io.akkord.api.internal.EntityGraph;
import io.akkord.api.internal.UnicodeText;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.message.Failure;
import io.akkord.core.message.FailureCodec;
import java.util.Optional;

/**
 * The outcome of a call that an entity has served in an earlier run.
 *
 * @param value has no value if the call has failed, or if its outcome is no longer kept
 * @param size the bytes that the outcome takes
 */
public record KeptAnswer(Given value, Optional<Thrown> thrown, int size) {

    /** The call has run, and nothing else is known of it. */
    public static final KeptAnswer FORGOTTEN = new KeptAnswer(Given.NOTHING, Optional.empty(), 0);

    /** The failure of a call. */
    public record Thrown(String task, String node, int attempt, Failure failure) {}

    public static KeptAnswer of(Given value, int size) {
        return new KeptAnswer(value, Optional.empty(), size);
    }

    public static KeptAnswer of(Thrown thrown) {
        PackedWriter out = new PackedWriter();
        FailureCodec.write(out, thrown.failure());
        return new KeptAnswer(Given.NOTHING, Optional.of(thrown), out.size());
    }

    /** Returns the id of the signal that has carried the call with this answer key, or nothing for any other key. */
    public static Optional<Long> callOf(String key) {
        String idempotencyKey = EntityGraph.isAnswer(key)
                ? key.substring(EntityGraph.answerTo("").length())
                : "";
        return idempotencyKey.isEmpty() || !UnicodeText.isWellFormed(idempotencyKey)
                ? Optional.empty()
                : Optional.of(OutsideValues.signalId(EntityGraph.CALL, idempotencyKey));
    }

    void writeTo(PackedWriter out) {
        value.writeTo(out).unsigned(size).oneByte(thrown.isPresent() ? 1 : 0);
        thrown.ifPresent(
                it -> FailureCodec.write(out.text(it.task()).text(it.node()).unsigned(it.attempt()), it.failure()));
    }

    static KeptAnswer readFrom(PackedReader in) {
        Given value = Given.readFrom(in);
        int size = in.unsignedInt();

        KeptAnswer answer = new KeptAnswer(
                value,
                in.oneByte() == 0
                        ? Optional.empty()
                        : Optional.of(new Thrown(in.text(), in.text(), in.unsignedInt(), FailureCodec.read(in))),
                size);
        // An entity may have millions of these.
        return answer.equals(FORGOTTEN) ? FORGOTTEN : answer;
    }
}
