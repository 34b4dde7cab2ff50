package io.akkord.stream.internal.operator;

import io.akkord.stream.internal.state.PartitionState;
import io.akkord.stream.internal.time.Watermark;

/** Gives an operator its records when they are read. The state has the same shape as without this choice. */
public record ArrivalOrder(KeyedOperator unordered) implements KeyedOperator {

    public static ArrivalOrder of(KeyedOperator operator) {
        if (!(operator instanceof Processing || operator instanceof StateMapping)) {
            throw new IllegalStateException("windows and joins follow event time; use inArrivalOrder() only before"
                    + " process, mapWithState or a running reduce");
        }
        return new ArrivalOrder(operator);
    }

    @Override
    public String shape() {
        return unordered.shape();
    }

    @Override
    public Release release() {
        return Release.ON_ARRIVAL;
    }

    @Override
    public Watermark reached(Watermark ofInput) {
        return unordered.reached(ofInput);
    }

    @Override
    public boolean emitsOnTimers() {
        return unordered.emitsOnTimers();
    }

    @Override
    public Handler open(PartitionState state, Watermark watermark, Output out) {
        return unordered.open(state, watermark, out);
    }
}
