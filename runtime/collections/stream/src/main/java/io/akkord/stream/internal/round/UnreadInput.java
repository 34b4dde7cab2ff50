package io.akkord.stream.internal.round;

import io.akkord.api.Operation1;
import io.akkord.api.Session;
import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.source.SourcePlan;
import io.akkord.stream.internal.source.SourceSurvey;
import io.akkord.stream.internal.source.SourceUse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Names the sources that have records beyond the offsets. */
public record UnreadInput(Map<Integer, SourceUse> sources) implements Operation1<Offsets, List<String>> {

    @Override
    public List<String> apply(Offsets offsets) throws IOException {
        List<String> names = new ArrayList<>();
        for (Map.Entry<Integer, SourceUse> source : sources.entrySet()) {
            SourcePlan plan = survey(source, offsets, true);
            if (!plan.losses().isEmpty()
                    || plan.slices().stream()
                            .anyMatch(
                                    slice -> slice.range().end() > slice.range().from())) {
                names.add(source.getValue().source().name());
            }
        }
        return names;
    }

    /** The amount of unread input, in the units of the offsets. */
    long amount(Offsets offsets) throws IOException {
        long amount = 0;
        for (Map.Entry<Integer, SourceUse> source : sources.entrySet()) {
            amount += survey(source, offsets, false).slices().stream()
                    .mapToLong(slice -> slice.range().end() - slice.range().from())
                    .sum();
        }
        return amount;
    }

    private static SourcePlan survey(Map.Entry<Integer, SourceUse> source, Offsets offsets, boolean isFinal)
            throws IOException {
        SourceSurvey.Request request =
                new SourceSurvey.Request(Session.current().now().toEpochMilli(), 0, isFinal, true, true, false);
        return new SourceSurvey(source.getValue(), offsets.source(source.getKey()), request)
                .plan(new AtomicInteger(), 0);
    }
}
