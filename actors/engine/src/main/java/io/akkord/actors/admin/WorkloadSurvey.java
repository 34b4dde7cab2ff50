package io.akkord.actors.admin;

import akka.actor.typed.ActorSystem;
import akka.cluster.Member;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.membership.Members;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.actors.protocol.AdminReply.Workload;
import io.akkord.actors.statistics.GraphMetrics;
import io.akkord.actors.statistics.Statistics;
import io.akkord.actors.statistics.WorkerMetrics;
import io.akkord.api.AkkordException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells a scaler what there is to do. Silence never looks like a lack of work: a worker that does not answer is not idle, and
 * without the word of every coordinator there is no answer.
 */
record WorkloadSurvey(ActorSystem<?> system, Supplier<Optional<WorkerMetrics>> worker) {

    CompletionStage<AdminReply> answer(AdminCommand.GetWorkload get) {
        if (!get.ofAll() || Addresses.isAlone(system)) {
            return CompletableFuture.completedStage(own(Duration.ofMillis(get.targetMillis())));
        }
        return NodeSurvey.all(Members.all(system).stream().map(member -> ask(member, get.targetMillis())))
                .thenApply(all -> new Workload(
                        all.stream().mapToDouble(Workload::slots).sum(),
                        all.stream().flatMap(each -> each.idle().stream()).toList(),
                        all.stream().anyMatch(Workload::needsResults)));
    }

    private Workload own(Duration target) {
        Statistics statistics = Statistics.get(system);
        statistics.keep();
        List<GraphMetrics> graphs = List.copyOf(statistics.graphs());
        double slots = statistics.desiredSlots(target);
        statistics.unknownDemand().ifPresent(why -> {
            throw new AkkordException("the coordinator at " + Addresses.of(system.address())
                    + " cannot determine how many workers it needs, because " + why);
        });
        boolean idle = worker.get().filter(figures -> figures.tasks() == 0).isPresent();
        return new Workload(
                slots,
                idle ? List.of(Addresses.of(system.address())) : List.of(),
                graphs.stream().anyMatch(graph -> graph.tasks().heldAlone() > 0));
    }

    private CompletionStage<Workload> ask(Member member, long targetMillis) {
        return new NodeSurvey(system)
                .ask(member.address(), replyTo -> new AdminCommand.GetWorkload(targetMillis, false, replyTo))
                .handle((reply, _) -> reply instanceof Workload told ? told : silent(member, reply));
    }

    private static Workload silent(Member member, @Nullable AdminReply reply) {
        if (member.hasRole(NodeSettings.COORDINATOR) && reply instanceof AdminReply.Failed failed) {
            throw new AkkordException(failed.message());
        }
        if (member.hasRole(NodeSettings.COORDINATOR)) {
            throw new AkkordException("the coordinator at " + Addresses.of(member.address())
                    + " did not report its workload; it is unreachable or busy");
        }
        return new Workload(0, List.of(), false);
    }
}
