package io.akkord.execution.sweep;

import io.akkord.api.Disturbance;
import io.akkord.api.internal.Surroundings;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.inline.InlineCluster;
import io.akkord.execution.loop.LoopProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** Carries out the disturbances of one run, and ends them after their time. */
final class Disturber {
    private static final Duration DOWNTIME = Duration.ofSeconds(2);
    private static final Duration OUTAGE = Duration.ofSeconds(10);
    private static final Duration UNTIL_ROLLBACK = Duration.ofSeconds(10);
    private static final Duration BETWEEN_REQUESTS = Duration.ofSeconds(1);
    static final Set<String> OWN_STORES = Set.of(InlineCluster.JOURNAL, "the checkpoint store");

    /** @param node is empty if all nodes are affected */
    /** The wall clock stands still while the cluster keeps repeating a task, so the monotonic clock also ends a disturbance. */
    private static final Duration LONGEST_WHILE_BUSY = Duration.ofMinutes(5);

    private record Outage(String resource, String node) {}

    private final InlineCluster cluster;
    private final Programs programs;
    private final Story story;
    private final Runnable onEnd;
    private final LoopProcess operator;
    private final List<Outage> outages = new ArrayList<>();
    private final Set<Outage> lostAnswers = new HashSet<>();
    private final List<Disturbance> applied = new ArrayList<>();
    private int pending;
    private int brokenDeploys;
    private boolean mayChangeOutcome;

    Disturber(InlineCluster cluster, Programs programs, Story story, Runnable onEnd) {
        this.cluster = cluster;
        this.programs = programs;
        this.story = story;
        this.onEnd = onEnd;
        this.operator = cluster.loop().process("the operator");
    }

    /** @param worker the one at the point, or else the one that was active last */
    void apply(Disturbance disturbance, Point point, String worker) {
        applied.add(disturbance);
        story.add(describe(disturbance, point, worker) + " " + point.when(), true);
        mayChangeOutcome |= switch (disturbance) {
            case CANCELLATION, DEPLOY, SECOND_RUN -> true;
            case LOST_ANSWER, OUTAGE, NODE_OUTAGE -> !OWN_STORES.contains(point.resource());
            default -> false;
        };
        switch (disturbance) {
            case WORKER_CRASH -> crash(List.of(worker), false);
            case COORDINATOR_CRASH -> crash(List.of(), true);
            case TOTAL_CRASH, DEPLOY -> {
                crash(cluster.workerNames(), true);
                programs.restart(disturbance == Disturbance.DEPLOY);
            }
            case LOST_ANSWER -> lostAnswers.add(new Outage(point.resource(), point.node()));
            case OUTAGE -> begin(new Outage(point.resource(), ""));
            case NODE_OUTAGE -> begin(new Outage(point.resource(), point.node()));
            case BROKEN_DEPLOY -> deployBrokenCode();
            case CANCELLATION -> {
                pending++;
                cancel(point.graph(), new AtomicBoolean());
                letOthersRun();
            }
            case SECOND_RUN -> {
                programs.startProgram("the second run");
                letOthersRun();
            }
            case READER -> {
                programs.start("the reader", Subject.Part.READER);
                letOthersRun();
            }
        }
    }

    private static String describe(Disturbance disturbance, Point point, String worker) {
        return switch (disturbance) {
            case WORKER_CRASH -> worker + " crashed";
            case COORDINATOR_CRASH -> "the coordinator crashed";
            case TOTAL_CRASH -> "everything crashed";
            case DEPLOY -> "the next version was deployed";
            case BROKEN_DEPLOY -> "a release with a missing class was deployed";
            case LOST_ANSWER -> "the answer of " + point.resource() + " was lost";
            case OUTAGE -> point.resource() + " became unavailable";
            case NODE_OUTAGE -> point.resource() + " became unavailable to " + point.node();
            case CANCELLATION -> point.graph() + " was cancelled";
            case SECOND_RUN -> "a second run started";
            case READER -> "a reader started";
        };
    }

    private void crash(List<String> workers, boolean withCoordinator) {
        workers.forEach(cluster::crashWorker);
        if (withCoordinator) {
            cluster.crashCoordinator();
        }
        after(DOWNTIME, "all nodes are running again", cluster::restart);
    }

    private void begin(Outage outage) {
        outages.add(outage);
        after(OUTAGE, outage.resource() + " is available again", () -> outages.remove(outage));
    }

    private void deployBrokenCode() {
        brokenDeploys++;
        crash(cluster.workerNames(), false);
        after(UNTIL_ROLLBACK, "the release is rolled back", () -> {
            brokenDeploys--;
            crash(cluster.workerNames(), false);
        });
    }

    private void cancel(String graph, AtomicBoolean isAnswered) {
        if (!isAnswered.get()) {
            cluster.tell(new GatewayCommand.ToGraph(
                    graph, new GraphCommand.RequestCancel("a sweep has cancelled it", operator.recipient(reply -> {
                        if (!isAnswered.getAndSet(true)) {
                            pending--;
                            onEnd.run();
                        }
                    }))));
            operator.after(BETWEEN_REQUESTS, () -> cancel(graph, isAnswered));
        }
    }

    private void after(Duration time, String text, Runnable end) {
        pending++;
        AtomicBoolean hasEnded = new AtomicBoolean();
        Runnable once = () -> {
            if (!hasEnded.getAndSet(true)) {
                story.add(text);
                end.run();
                pending--;
                onEnd.run();
            }
        };
        operator.at(operator.wallMillis() + time.toMillis(), once);
        operator.after(LONGEST_WHILE_BUSY, once);
    }

    /** Virtual time passes only when nothing can run, so the shortest sleep lets all others go as far as they can. */
    private void letOthersRun() {
        if (cluster.loop().currentFiber().isPresent()) {
            try {
                Surroundings.sleep(Duration.ofMillis(1));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    void requireAvailable(String resource, String node) throws IOException {
        if (outages.contains(new Outage(resource, "")) || outages.contains(new Outage(resource, node))) {
            throw new IOException(resource + " is unavailable");
        }
    }

    void requireAnswer(String resource, String node) throws IOException {
        if (lostAnswers.remove(new Outage(resource, node))) {

            throw new IOException("the connection to " + resource + " was lost before its answer");
        }
    }

    boolean isCodeBroken() {
        return brokenDeploys > 0;
    }

    boolean isOver() {
        return pending == 0;
    }

    /** Whether the program may rightly fail. Crashes and trouble with Akkord's own stores must stay hidden from it. */
    boolean mayChangeOutcome() {
        return mayChangeOutcome;
    }

    List<Disturbance> applied() {
        return applied;
    }
}
