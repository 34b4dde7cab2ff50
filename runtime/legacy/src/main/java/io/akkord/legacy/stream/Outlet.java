package io.akkord.legacy.stream;

import io.akkord.api.Operation1;
import io.akkord.api.Portable;
import io.akkord.stream.internal.plan.Step;
import java.util.List;
import java.util.Optional;

/**
 * Where the records of a branch go: by key to the lanes of an operator, or to the sink.
 *
 * @param keepsAside whether what does not count is kept, or only counted
 * @param since the sink gets nothing that is before it
 */
public record Outlet(
        List<Step> steps,
        List<String> tables,
        Optional<ByKey> byKey,
        boolean skipsPoison,
        boolean keepsAside,
        long since) {

    /** As {@link Head.Input}. */
    public record ByKey(
            Operator operator,
            int side,
            Portable<Operation1<Object, Object>> key,
            Portable<Operation1<Object, Object>> value,
            int lanes) {}
}
