package io.akkord.core.await;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.LiteralBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a task that has waited is dispatched with, behind its own literals.
 *
 * @param dueMillis of its timer; 0 if it has none
 */
public record Arrival(long dueMillis, Given given) {

    /** The task's {@link LiteralBlock} with this as its last entry. */
    public byte[] behind(byte[] literals) {
        List<LiteralBlock.Entry> all = new ArrayList<>(LiteralBlock.decode(literals));
        all.add(new LiteralBlock.Entry(
                1, 0, given.writeTo(new PackedWriter().signed(dueMillis)).toBytes()));
        return LiteralBlock.encode(all);
    }

    /** What was put {@link #behind} these; empty if nothing was. */
    public static Optional<Arrival> in(List<LiteralBlock.Entry> literals) {
        return Optional.of(literals.getLast())
                .filter(last -> last.step() == 1)
                .map(last -> new PackedReader(last.value()))
                .map(in -> new Arrival(in.signed(), Given.readFrom(in)));
    }
}
