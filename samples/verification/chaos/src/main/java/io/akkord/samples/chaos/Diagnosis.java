package io.akkord.samples.chaos;

import io.akkord.actors.operator.LiveTasks;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.process.NodeProcess;
import io.akkord.core.admin.WorkerActivity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes a cluster that has not settled, so that the failure can be understood without the run's directory. */
public final class Diagnosis {
    private static final int ANSWER_SECONDS = 15;
    private static final int LOG_LINES = 6;
    private static final int LINE_CHARS = 400;
    private static final Pattern WARNING = Pattern.compile("\\b(WARN|ERROR)\\b");
    private static final Pattern MEMBERSHIP = Pattern.compile(
            "starts the cluster|Welcome from|Leader is (re)?moving|registered with coordinator|no longer"
                    + " a member of the cluster" + "|Leader can currently not|gossip.* from unknown");

    private Diagnosis() {}

    /** The lines of the description. A question that fails or gets no answer does not hold up the others. */
    public static List<String> of(ClusterAccess cluster, List<String> graphs, List<NodeProcess> nodes)
            throws InterruptedException {
        Map<String, Callable<List<?>>> questions = new LinkedHashMap<>();
        for (String graph : graphs) {
            questions.put(
                    "status of " + graph,
                    () -> List.of(Results.await(cluster.session().attach(graph).status())));
            questions.put(
                    "pending in " + graph, () -> List.of(cluster.admin().tasks().pending(new GraphId(graph))));
        }
        questions.put("running", () -> running(cluster.admin().tasks()));
        questions.put("node", () -> cluster.admin().nodes());
        for (NodeProcess node : nodes) {
            questions.put("membership of " + node.name(), () -> lastLines(node.log(), MEMBERSHIP));
            questions.put("warning of " + node.name(), () -> lastLines(node.log(), WARNING));
        }
        return ask(questions);
    }

    private static List<String> ask(Map<String, Callable<List<?>>> questions) throws InterruptedException {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            Iterator<Future<List<?>>> answers = threads.invokeAll(questions.values(), ANSWER_SECONDS, TimeUnit.SECONDS)
                    .iterator();
            List<String> lines = new ArrayList<>();
            for (String label : questions.keySet()) {
                linesOf(answers.next()).forEach(line -> lines.add(label + ": " + line));
            }
            return lines;
        } finally {
            threads.shutdownNow();
        }
    }

    private static List<?> linesOf(Future<List<?>> answer) throws InterruptedException {
        try {
            return answer.get().isEmpty() ? List.of("none") : answer.get();
        } catch (ExecutionException e) {
            return List.of(String.valueOf(e.getCause()));
        } catch (CancellationException e) {
            return List.of("no answer within " + ANSWER_SECONDS + " s");
        }
    }

    private static List<String> running(LiveTasks tasks) {
        WorkerActivity activity = tasks.running();
        return Stream.concat(
                        activity.running().stream()
                                .map(task -> tasks.withStack(task).orElse(task).toString()),
                        activity.silentNodes().stream().map(node -> node + " does not answer"))
                .toList();
    }

    /** A killed process may have left half a character, which must not make its log unreadable. */
    private static List<String> lastLines(Path log, Pattern wanted) throws IOException {
        List<String> lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                .lines()
                .filter(wanted.asPredicate())
                .map(line -> line.substring(0, Math.min(line.length(), LINE_CHARS)))
                .toList();
        return lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size());
    }
}
