package io.akkord.execution.fetch;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphId;
import io.akkord.api.internal.scratch.Holds;
import io.akkord.execution.fetch.TransferListener.Way;
import io.akkord.execution.log.LogFields;
import io.akkord.execution.result.StoredParts;
import io.akkord.execution.transfer.Intake;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.encoded.EncodedSource;
import io.akkord.execution.value.encoded.ReceivedPart;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts the parts of one batch into the result store. Safe for use by several threads. */
public final class PartsArrival {

    private static final Logger log = LoggerFactory.getLogger(PartsArrival.class);

    private final FetchTarget target;
    private final String graph;
    private final int[] tasks;
    private final int[][] parts;
    private final Holds holds = Holds.packing();
    private final AtomicLong bytes = new AtomicLong();
    private final long beganNanos = System.nanoTime();

    public PartsArrival(FetchTarget target, int[] tasks, int[][] parts) {
        this.target = target;
        this.graph = target.graph();
        this.tasks = tasks;
        this.parts = parts;
    }

    /** Receives one part. The files of its blobs are held until the batch has ended. */
    public Intake<ReceivedPart> intake() {
        return target.into(holds, (body, length) -> ReceivedPart.read(body, length, target.codec()));
    }

    public long bytes() {
        return bytes.get();
    }

    public void keep(List<ReceivedPart> values, int position) {
        StoredParts store = target.results().parts();
        for (int i = 0; i < values.size(); i++) {
            store.put(graph, tasks[position], parts[position][i], values.get(i));
            bytes.addAndGet(values.get(i).size());
        }
    }

    public List<ReceivedPart> readStored(int position) {
        return target.environment().bind(holds).call(() -> {
            ValueCodec codec = target.codec();
            List<EncodedSource> found = new StoredResults(target.checkpoints())
                    .parts(new GraphId(graph), tasks[position], parts[position])
                    .orElseThrow(() -> new AkkordException("the checkpoint store has no intact file for it"));
            return found.stream().map(part -> part.receive(codec)).toList();
        });
    }

    /**
     * Runs the batch. The stage never fails; it gives the reasons of failures by position.
     *
     * @param getting gives the failures by position
     */
    public CompletionStage<Map<Integer, String>> answer(
            Way way, Supplier<CompletionStage<Map<Integer, Throwable>>> getting) {
        return CompletableFuture.completedFuture(getting)
                .thenCompose(Supplier::get)
                .exceptionally(
                        error -> IntStream.range(0, tasks.length).boxed().collect(Collectors.toMap(i -> i, i -> error)))
                .thenApply(failures -> end(way, failures));
    }

    private Map<Integer, String> end(Way way, Map<Integer, Throwable> failures) {
        holds.close();
        if (bytes() > 0) {
            target.transfers().add(way, graph, tasks[0], beganNanos, bytes());
        }
        TreeMap<Integer, String> reasons = new TreeMap<>();
        failures.forEach((position, error) -> reasons.put(position, error.toString()));
        if (!reasons.isEmpty()) {
            int task = tasks[reasons.firstKey()];
            String others = reasons.size() == 1 ? "" : ", nor " + (reasons.size() - 1) + " others";
            try (LogFields fields = LogFields.of(graph, task)) {
                log.warn(
                        "the result of task {} could not be fetched{}: {}",
                        task,
                        others,
                        reasons.get(reasons.firstKey()));
            }
        }
        return reasons;
    }
}
