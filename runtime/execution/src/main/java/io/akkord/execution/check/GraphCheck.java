package io.akkord.execution.check;

import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.supervisor.DryRun;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.check.Obstacle.Reason;
import io.akkord.execution.code.WorkerCode;
import io.akkord.execution.task.TaskBodies;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks unfinished graphs against the classes of one loader and its {@link ProgramInstances}. */
public final class GraphCheck {

    private static final String OF_SCHEDULE =
            ". This concerns the runs of a schedule, unless the new program sets the schedule again";
    private static final String OF_SENT_CODE =
            ". The graph was submitted with its code, so this does not affect workers"
                    + " that accept sent code until that code is replaced";

    private final ClassLoader classes;
    private final WorkerCode code;

    /** Whoever asks for a check wants these classes to be used, so no allow-list applies. */
    public GraphCheck(ClassLoader classes) {
        this.classes = classes;
        this.code = new WorkerCode(AllowList.everything(), classes, null);
    }

    /** Returns what would stop an open graph, which can be checked only once. */
    public List<Obstacle> of(StoredGraph graph) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(classes);
        try {
            DryRun run = graph.dryRun();
            return run.nextRun()
                    .map(next -> new StoredGraph(graph.id(), any -> Optional.empty(), next))
                    .map(next -> check(next, next.dryRun(), OF_SCHEDULE))
                    .orElseGet(() -> run.state().isEnded() ? List.of() : check(graph, run, ""));
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Replays come first, because they give up the pure tasks and the waits that the new code no longer asks for. */
    private List<Obstacle> check(StoredGraph graph, DryRun run, String note) {
        GraphView state = run.state();
        ProgramCode program = state.graph().program();
        TaskBodies bodies = new TaskBodies(code.of(ProgramCode.NONE.following(program.conventions())), graph::stored);

        OpenTasks open = new OpenTasks(graph, state, bodies);
        Set<Obstacle> found = new LinkedHashSet<>();
        for (int task : open.all().toArray()) {
            if (state.calls().lastBy(task) != CallTable.NONE && !state.tasks().isFinal(task) && !state.isEnded()) {
                List<Obstacle> inTheWay = open.obstaclesOf(task);
                found.addAll(inTheWay);
                if (inTheWay.stream().allMatch(each -> each.reason() == Reason.CHANGED_CODE)) {
                    new CheckedReplay(graph, run, bodies, task).run().ifPresent(found::add);
                }
            }
        }
        open.all().forEach(task -> found.addAll(open.obstaclesOf(task)));
        return summarized(found, note + (mayKeepSentCode(program) ? OF_SENT_CODE : ""));
    }

    /** A worker prefers its own classes, and takes the sent ones only if it lacks one of those that were submitted. */
    private boolean mayKeepSentCode(ProgramCode program) {
        return !program.hash().isEmpty()
                && program.classes().stream()
                        .anyMatch(each -> classes.getResource(each.name().replace('.', '/') + ".class") == null);
    }

    /** Many tasks of one operation have the same obstacle, which is reported for the first of them. */
    private static List<Obstacle> summarized(Set<Obstacle> found, String note) {
        Set<String> messages = new HashSet<>();
        return found.stream()
                .filter(each -> messages.add(each.message()))
                .map(each -> new Obstacle(each.graph(), each.task(), each.reason(), each.message() + note))
                .toList();
    }
}
