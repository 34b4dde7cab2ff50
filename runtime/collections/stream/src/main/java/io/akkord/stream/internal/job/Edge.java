package io.akkord.stream.internal.job;

import io.akkord.api.Operation1;
import io.akkord.api.Portable;
import io.akkord.stream.internal.operator.KeyedOperator;
import io.akkord.stream.internal.plan.Step;
import java.util.List;

/** Leads the records of a stage through some steps to another stage or to a sink. */
public sealed interface Edge {

    List<Step> steps();

    /** Returns the edge with the operator's {@link KeyedOperator#withPanes}. */
    default Edge withPanes() {
        return this instanceof ToOperator to
                ? new ToOperator(
                        to.steps(), to.stage(), to.input(), to.operator().withPanes(), to.side(), to.key(), to.value())
                : this;
    }

    /**
     * @param stage the index of the receiving stage
     * @param input the index of this edge among those that lead there
     */
    record ToOperator(
            List<Step> steps,
            int stage,
            int input,
            KeyedOperator operator,
            int side,
            Portable<Operation1<Object, Object>> key,
            Portable<Operation1<Object, Object>> value)
            implements Edge {}

    /** @param output the index of the sink */
    record ToSink(List<Step> steps, int output) implements Edge {}
}
