package io.akkord.core.supervisor;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.core.graph.CodeFingerprint;
import io.akkord.core.graph.LambdaCandidate;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.packed.Sha256;
import io.akkord.core.supervisor.state.GraphView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The lambdas of a graph that workers no longer find, and their candidates. A worker finds a lambda by its fingerprint, so a
 * successor is recorded like any other accepted code. Only an operator can choose it, even if there is just one candidate,
 * because that may be an unrelated lambda.
 */
final class LostLambdas {

    private static final int MOST_LISTED = 20;

    private final GraphView state;
    private final Recorder recorder;

    /** By worker and row. Like all reports of changed code, they are repeated to each life of the supervisor. */
    private final Map<Integer, NavigableMap<Integer, List<LambdaCandidate>>> reported = new HashMap<>();

    LostLambdas(GraphView state, Recorder recorder) {
        this.state = state;
        this.recorder = recorder;
    }

    void report(WorkerSession session, int row, List<LambdaCandidate> candidates) {
        of(session).put(row, List.copyOf(candidates));
    }

    /** A worker has compared these rows anew. */
    void forget(WorkerSession session, int first, int count) {
        of(session).subMap(first, first + count).clear();
    }

    private NavigableMap<Integer, List<LambdaCandidate>> of(WorkerSession session) {
        return reported.computeIfAbsent(session.worker, isNew -> new TreeMap<>());
    }

    /** The fingerprint of the successor that an operator has named for a row, if it is one of its candidates. */
    Optional<Long> successor(int row, Map<String, String> named) {
        return Optional.ofNullable(named.get(id(row))).map(candidates(row)::get);
    }

    /** Says that a row has no successor, and how it gets one. */
    String refusal(int row, Map<String, String> named) {
        OperationSpec spec = state.graph().operationAt(row);
        return "operation " + spec.displayName() + " is a lambda that its class no longer contains. "
                + remedy(row, named)
                + (CodeFingerprint.is(spec.fingerprint())
                        ? ". You can also put the previous lambda back into its class, where it may stay unused, or start"
                        : ". You can also start")
                + " a worker with the old jar";
    }

    private String remedy(int row, Map<String, String> named) {

        if (reports(row).size() > 1) {
            return "The workers do not agree on its possible successors, so give all of them the same jar";
        }
        List<String> names = List.copyOf(candidates(row).keySet());
        if (names.isEmpty()) {
            return "No worker has reported a lambda of that class with the signature "
                    + state.graph().operationAt(row).signature()
                    + ", which lists the captured values and then the parameters. Add one to name it as the successor";
        }
        return (named.containsKey(id(row)) ? named.get(id(row)) + " is not a possible successor. " : "")
                + "The candidates are "
                + String.join(", ", names.subList(0, Math.min(MOST_LISTED, names.size())))
                + (names.size() > MOST_LISTED ? " and " + (names.size() - MOST_LISTED) + " more" : "")
                + ". Name the successor with: akkord resume GRAPH --successor " + id(row) + "="
                + (names.size() == 1 ? names.getFirst() : "CANDIDATE");
    }

    /** Names a lambda of one build, in all graphs alike. Its generated name alone may belong to another lambda in another build. */
    private String id(int row) {
        OperationSpec spec = state.graph().operationAt(row);
        String identity = spec.className() + "." + spec.methodName() + spec.signature() + spec.fingerprint();
        return String.format("%08x", (int) Sha256.prefix(identity.getBytes(UTF_8)));
    }

    /** The different lists of the workers that lack the lambda. */
    private List<List<LambdaCandidate>> reports(int row) {
        return recorder.sessions().all().stream()
                .filter(session ->
                        session.changedCode.containsKey(row) && of(session).containsKey(row))
                .map(session -> of(session).getOrDefault(row, List.of()))
                .distinct()
                .toList();
    }

    /** The fingerprints by the names that operators use; none unless the workers agree. Lambdas on one line are numbered. */
    private Map<String, Long> candidates(int row) {
        List<List<LambdaCandidate>> reports = reports(row);
        Map<String, Long> byName = new LinkedHashMap<>();
        if (reports.size() == 1) {
            reports.getFirst().stream()
                    .distinct()
                    .collect(Collectors.groupingBy(LambdaCandidate::source, LinkedHashMap::new, Collectors.toList()))
                    .forEach((source, onLine) -> {
                        for (int i = 0; i < onLine.size(); i++) {
                            byName.put(
                                    onLine.size() == 1 ? source : source + "/" + (i + 1),
                                    onLine.get(i).fingerprint());
                        }
                    });
        }
        return byName;
    }
}
