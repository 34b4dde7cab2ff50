package io.akkord.simulation.cluster;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.graph.OperationSpec;
import io.akkord.core.message.Completions;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.scenario.FaultKind;
import io.akkord.simulation.workflow.Workflow;
import io.akkord.simulation.workflow.WorkflowRules;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What code processes have. In some runs there is an upgrade: an operation's code changes, those who start from then on
 * have the new one, and workers are restarted one after the other. Code that was sent with the graph is replaced instead. The methods of a workflow make other calls from then on. If the graph then waits, somebody accepts the change.
 * By dice of its own, so that everything else of a seed stays as it was.
 */
final class SimCode {

    private static final long NEW_CODE = 0xC0DE;
    private static final long ACCEPTED_EACH = 3 * SimRandom.SECOND;
    private static final String REPLACEMENT = "replacement";
    private static final String WORD = "--accept-changed";

    /** An operation with the code that was accepted for it. */
    private record Accepted(int operation, long fingerprint) {}

    private final World world;
    private final SimRandom dice;
    private final boolean upgrades;
    private final Set<Accepted> accepted = new HashSet<>();
    private boolean upgraded;

    /** By task, the last attempt that was dispatched before the sent code was replaced; null until then. */
    private int @Nullable [] formerAttempts;

    SimCode(World world) {
        this.world = world;
        this.dice = new SimRandom(world.plan().seed() * 0x9E3779B97F4A7C15L + 0x2468ACEL);
        this.upgrades = world.workflow() != null
                ? dice.chance(0.6)
                : world.plan().troubles().has(FaultKind.WORKER_CRASH) && dice.chance(0.2);
    }

    void start(Runnable restartWorkers) {
        if (upgrades) {
            world.time().after(dice.nanos(world.plan().faultsUntil() / 4), () -> {
                SimTrace.log(world, () -> "upgrade");
                upgraded = true;
                Optional.ofNullable(world.workflow()).ifPresent(WorkflowRules::deployed);
                if (isSent()) {
                    replace();
                } else {
                    restartWorkers.run();
                    accept();
                }
            });
        }
    }

    /** Whether a process that starts now has the new code. */
    boolean isUpgraded() {
        return upgraded;
    }

    private boolean isSent() {
        return world.tasks() instanceof Workflow workflow && workflow.sendsCode();
    }

    /** Whether a worker runs the graph with the new code, given what it has installed and the operations that it was told. */
    boolean isUpgraded(boolean hasInstalledIt, List<OperationSpec> told) {
        return isSent() ? !told.isEmpty() && told.getFirst().program().hash().equals(REPLACEMENT) : hasInstalledIt;
    }

    /** The corrected program asks until the replacement is recorded. */
    private void replace() {
        if (formerAttempts == null && !world.hasEnded()) {
            world.requests().ask(client -> new GraphCommand.ReplaceCode(REPLACEMENT, "somebody", client));
            world.time().after(SimRandom.SECOND, this::replace);
        }
    }

    /** The fingerprint of an operation's code in a process; operations without one have none anywhere. */
    static long present(OperationSpec spec, boolean upgraded) {
        boolean changes = upgraded && spec.methodName().endsWith("1");
        return changes ? NEW_CODE : spec.fingerprint() == NEW_CODE ? 1 : spec.fingerprint();
    }

    /** A person looks now and then, and accepts the change if the graph says that it waits for that. */
    private void accept() {
        world.time().after(ACCEPTED_EACH, () -> {
            if (!world.hasEnded()) {
                world.requests().ask(GraphCommand.GetStatus::new, this::acceptIfAsked);
                accept();
            }
        });
    }

    private void acceptIfAsked(ClientReply reply) {
        if (reply instanceof ClientReply.Status told
                && told.status().message().orElse("").contains(WORD)) {
            long request = world.time().now();
            world.time()
                    .after(
                            0,
                            () -> world.requests()
                                    .ask(client -> new GraphCommand.AcceptCode(request, Map.of(), "somebody", client)));
        }
    }

    /** A fact that is durable. */
    void accept(GraphEvent event) {
        switch (event) {
            case GraphEvent.CodeAccepted(var operations, var fingerprints, var _, var _) -> {
                require(Invariant.CODE_IS_ACCEPTED, upgraded, () -> "a change was accepted before there was one");
                for (int i = 0; i < operations.length; i++) {
                    accepted.add(new Accepted(operations[i], fingerprints[i]));
                }
            }
            case GraphEvent.CodeReplaced _ ->
                formerAttempts = IntStream.range(0, world.tasks().size())
                        .map(world.journal().rules()::attempt)
                        .toArray();
            case GraphEvent.TasksCompleted(var _, var completions) -> {
                Completions columns = completions;
                for (int row = 0; formerAttempts != null && row < columns.count(); row++) {
                    int task = columns.tasks()[row];
                    require(
                            Invariant.CODE_IS_ACCEPTED,
                            columns.attempts()[row] > formerAttempts[task],
                            () -> "task " + task + " is recorded with a result of the code that was replaced");
                }
            }
            case GraphEvent.RetryScheduled _,
                    GraphEvent.TasksDispatched _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.TaskFailed _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
    }

    /** Whether an attempt was dispatched before the sent code was replaced. It goes on until its worker hears of that. */
    boolean isReplaced(TaskRow row) {
        return formerAttempts != null && row.attempt() <= formerAttempts[row.task()];
    }

    /** Whether a worker was told the code that the graph was submitted with, or one that was accepted. */
    boolean isKnown(int task, int operation, OperationSpec told) {
        return told.fingerprint() == world.tasks().operation(task).fingerprint()
                || accepted.contains(new Accepted(operation, told.fingerprint()));
    }

    /** A body begins in a process: with the code that the graph was submitted with, or that was accepted. */
    void check(String worker, TaskRow row, boolean workerUpgraded) {
        int task = row.task();
        int operation = row.operation();
        require(
                Invariant.CODE_IS_ACCEPTED,
                workerUpgraded || formerAttempts == null || isReplaced(row),
                () -> worker + " runs task " + task + " with the code that was replaced");
        OperationSpec submitted = world.tasks().operation(task);
        long code = present(submitted, workerUpgraded);
        require(
                Invariant.CODE_IS_ACCEPTED,
                code == submitted.fingerprint() || accepted.contains(new Accepted(operation, code)),
                () -> worker + " runs task " + task + " with code that nobody accepted");
    }
}
