package io.akkord.core.load;

import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.OperationSpec;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The run times that operations have shown in the graphs of one coordinator. Any thread may use it. */
public final class RunTimes {
    private static final int MOST_OPERATIONS = 4096;
    public static final int RELIABLE_SAMPLES = 8;

    /** @param peakMicros the longest time, which fades with each shorter one */
    public record Estimate(long meanMicros, long peakMicros, int samples) {
        public boolean isReliable() {
            return samples >= RELIABLE_SAMPLES;
        }

        private Estimate plus(Estimate later) {
            int count = Math.min(RELIABLE_SAMPLES, samples + later.samples);
            return new Estimate(
                    meanMicros + (later.meanMicros - meanMicros) * later.samples / count,
                    Math.max(later.peakMicros, peakMicros - peakMicros * later.samples / (2L * RELIABLE_SAMPLES)),
                    count);
        }
    }

    private final Map<String, Estimate> byOperation = new LinkedHashMap<>(16, 0.75f, true);

    /** Returns the name under which other graphs know an operation of this graph. */
    public static String key(CompiledGraph graph, int operation) {
        OperationSpec spec = graph.operationAt(operation);
        return spec.kind() == OperationSpec.Kind.FUSED
                ? Arrays.stream(spec.steps())
                        .mapToObj(step -> key(graph, step))
                        .distinct()
                        .collect(Collectors.joining(",", "", "*" + spec.steps().length))
                : spec.kind() + spec.className() + "#" + spec.methodName();
    }

    public synchronized void learn(String operation, long meanMicros, int tasks) {
        byOperation.merge(
                operation, new Estimate(meanMicros, meanMicros, Math.min(tasks, RELIABLE_SAMPLES)), Estimate::plus);
        if (byOperation.size() > MOST_OPERATIONS) {
            byOperation.remove(byOperation.keySet().iterator().next());
        }
    }

    public synchronized Optional<Estimate> of(String operation) {
        return Optional.ofNullable(byOperation.get(operation));
    }
}
