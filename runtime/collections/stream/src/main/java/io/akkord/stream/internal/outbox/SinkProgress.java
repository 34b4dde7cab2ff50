package io.akkord.stream.internal.outbox;

import io.akkord.stream.internal.task.Outputs;
import io.akkord.stream.internal.task.Receipt;
import java.util.List;
import java.util.Optional;

/**
 * What the deliveries to one sink have achieved since the start of their round.
 *
 * @param output the name of the sink's output
 * @param entries how many entries the sink has accepted completely
 * @param isBehind whether the remaining entries are left to the next round
 * @param state that of a stateful sink
 * @param letters the dead letters of the records that the sink has rejected
 */
public record SinkProgress(
        String output,
        SinkPosition position,
        int entries,
        boolean isBehind,
        Optional<Receipt.SinkState> state,
        Optional<Receipt.Alarm> alarm,
        Receipt.Counts counts,
        List<Segment> letters) {

    public static SinkProgress start(Outputs.Target target, Outbox outbox, Receipt receipt) {
        String name = target.output().name();
        Optional<Receipt.SinkState> state = Optional.ofNullable(receipt.sinks().get(name));
        return new SinkProgress(
                name,
                outbox.queue(name).position(),
                0,
                false,
                state,
                state.flatMap(target::alarmOf),
                Receipt.Counts.NONE,
                List.of());
    }

    SinkProgress behind(SinkPosition at) {
        return new SinkProgress(output, at, entries, true, state, alarm, counts, letters);
    }
}
