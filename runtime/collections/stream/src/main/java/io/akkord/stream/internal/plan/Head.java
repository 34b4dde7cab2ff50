package io.akkord.stream.internal.plan;

import io.akkord.api.Operation1;
import io.akkord.api.Portable;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.operator.KeyedOperator;
import io.akkord.stream.internal.state.DeclaredTypes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Where the records of a branch come from. */
public interface Head {

    /** @param time of a record; without it, the time at which its batch was planned */
    record Read(Source source, Decoders.Decoder decoder, Optional<Portable<Operation1<Object, Instant>>> time)
            implements Head {}

    /** @param name the user's name for the operator's state, or the empty string */
    record Operate(List<Input> inputs, KeyedOperator operator, String name, DeclaredTypes declared) implements Head {}

    /** @param side 1 for the right one of a join, else 0 */
    record Input(
            Branch branch,
            int side,
            Portable<Operation1<Object, Object>> key,
            Portable<Operation1<Object, Object>> value) {}
}
