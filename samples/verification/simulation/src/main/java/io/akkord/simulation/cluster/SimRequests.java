package io.akkord.simulation.cluster;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.api.GraphStatus;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.TaskNames;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.check.JournalRules;
import io.akkord.simulation.check.Value;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Sends the commands of clients and operators, and checks each reply against the journal at the moment when it is sent. */
public final class SimRequests {
    private final World world;

    SimRequests(World world) {
        this.world = world;
    }

    /** The command is lost unless a coordinator is running. */
    void tell(GraphCommand command) {
        world.runningCoordinator().ifPresent(coordinator -> coordinator.tell(world, command));
    }

    public void ask(Function<Recipient<ClientReply>, GraphCommand> request) {
        ask(request, reply -> {});
    }

    /** @param then runs while the supervisor sends the reply, so it must not send a command itself */
    void ask(Function<Recipient<ClientReply>, GraphCommand> request, Consumer<ClientReply> then) {
        tell(request.apply(reply -> {
            SimTrace.log(world, () -> "a client is told " + SimTrace.show(reply));
            world.held().answersClient();
            then.accept(reply);
            switch (reply) {
                case ClientReply.Status(var status) -> check(status);
                case ClientReply.Accepted(var status) -> check(status);
                case ClientReply.Described(var summary) -> check(summary.status());
                case ClientReply.Program _,
                        ClientReply.Listed _,
                        ClientReply.Outputs _,
                        ClientReply.Explained _,
                        ClientReply.TaskStates _,
                        ClientReply.Pending _,
                        ClientReply.TaskKeys _,
                        ClientReply.PartTaken _,
                        ClientReply.Refused _,
                        ClientReply.Deleted _,
                        ClientReply.Damaged _,
                        ClientReply.OfResult _,
                        ClientReply.OfCluster _,
                        ClientReply.OfOutbox _ -> {}
            }
        }));
    }

    /** Lets somebody look at the graph and send a command before anything changes. */
    void ifIdle(Consumer<SimSupervisor> action) {
        world.runningCoordinator()
                .map(home -> home.supervisor(world))
                .filter(SimSupervisor::isIdle)
                .ifPresent(action);
    }

    /** Asks a random question. A request for a result would keep a workflow from being passivated. */
    void askAnything() {
        int kind = world.dice().between(0, world.workflow() == null ? 2 : 1);
        if (kind == 2) {
            GraphSegment segment = world.dice().oneOf(world.tasks().segments());
            int task = segment.firstTask() + world.dice().between(0, Math.max(0, segment.operations().length - 1));
            ask(
                    client -> new GraphCommand.GetResult(TaskNames.ofNumber(task), client),
                    reply -> checkResult(world.tasks().numberOf(task), reply));
        } else {
            ask(kind == 0 ? GraphCommand.GetStatus::new : GraphCommand.DescribeGraph::new);
        }
    }

    /** Checks that the journal has what a reply acknowledges. An ended graph acknowledges changes without recording them. */
    void checkAcknowledged(ClientReply reply, String what, Predicate<GraphView> isRecorded) {
        require(
                Invariant.COMMITTED_BEFORE_TOLD,
                !(reply instanceof ClientReply.Accepted)
                        || !world.plan().checksAll()
                        || world.journal().rules().outcome() != null
                        || isRecorded.test(world.journal().replay().view()),
                () -> what + " is acknowledged before it is committed");
    }

    private void check(GraphStatus status) {
        JournalRules journal = world.journal().rules();
        require(
                Invariant.COMMITTED_BEFORE_TOLD,
                status.epoch() <= journal.epoch()
                        && status.recorded() <= journal.recordedCount()
                        && (!status.state().isFinal() || status.state() == journal.outcome()),
                () -> "a client is told a status that is not committed: " + status);
    }

    private void checkResult(int task, ClientReply reply) {
        switch (reply) {
            case ClientReply.ResultInline _, ClientReply.ResultAt _ ->
                require(
                        Invariant.COMMITTED_BEFORE_TOLD,
                        world.journal().rules().isRecorded(task),
                        () -> "a client is given the result of task " + task + " before it is recorded");
            case ClientReply.ResultStored _,
                    ClientReply.ResultFailed _,
                    ClientReply.ResultMissing _,
                    ClientReply.ResultCancelled _,
                    ClientReply.PartTaken _,
                    ClientReply.Accepted _,
                    ClientReply.Refused _,
                    ClientReply.Status _,
                    ClientReply.Deleted _,
                    ClientReply.Damaged _,
                    ClientReply.Report _,
                    ClientReply.OfCluster _,
                    ClientReply.OfOutbox _ -> {}
        }
        if (reply instanceof ClientReply.ResultInline inline && world.tasks().growth(task).length == 0) {
            require(
                    Invariant.RESULT_IS_RIGHT,
                    Value.number(inline.value()) == world.oracle().expected(task),
                    () -> "a client is given a wrong result of task " + task);
        }
    }
}
