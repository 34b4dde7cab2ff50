package io.akkord.actors.guard;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.membership.Members;
import io.akkord.actors.membership.VersionAnnouncement;
import io.akkord.core.access.Action;
import io.akkord.core.access.Caller;
import io.akkord.core.access.Pass;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.GatewayCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Stands where clients look for the gateway, and passes on what they may ask. Commands for one graph keep their order: while one of them
 * is inquired into, the next ones wait.
 */
public final class Guard {

    /** So long an inquiry holds for the parts and extensions that follow. */
    private static final Duration BELIEVED = Duration.ofSeconds(10);

    private record Asked(GatewayCommand command, Request request, Optional<Pass> pass) {}

    /** @param verdict empty if nobody answered: the client asks again */
    private record Inquired(Grant about, Optional<RemoteAccessCheck.Verdict> verdict) implements GatewayCommand.Local {}

    private record Grant(String user, Action action, String graph) {}

    private final ActorContext<GatewayCommand> context;
    private final LocalAccessCheck inspection;
    private final RemoteAccessCheck inquiry;
    private final Map<String, List<Asked>> waiting = new HashMap<>();
    private final ExpiringSet<Grant> granted = new ExpiringSet<>(BELIEVED);

    private Guard(ActorContext<GatewayCommand> context, LocalAccessCheck inspection, RemoteAccessCheck inquiry) {
        this.context = context;
        this.inspection = inspection;
        this.inquiry = inquiry;
    }

    /** The behavior, before this gateway. */
    public static Behavior<GatewayCommand> create(
            LocalAccessCheck inspection, ActorRef<GatewayCommand> gateway, ActorRef<CatalogueCommand> catalogue) {
        return Behaviors.setup(context -> {
            RemoteAccessCheck inquiry = new RemoteAccessCheck(
                    gateway, catalogue, context.getSystem().scheduler());
            return Behaviors.receiveMessage(new Guard(context, inspection, inquiry)::onCommand);
        });
    }

    private Behavior<GatewayCommand> onCommand(GatewayCommand command) {
        switch (command) {
            case Inquired inquired -> onInquired(inquired);
            case GatewayCommand.ConnectBack _ -> inquiry.gateway().tell(command);
            case GatewayCommand.Signed signed ->
                route(command, new Asked(signed.command(), requestOf(signed.command()), Optional.of(signed.pass())));
            case GatewayCommand.ToGraph _,
                    GatewayCommand.DeleteGraph _,
                    GatewayCommand.PruneHistory _,
                    GatewayCommand.ListAll _,
                    GatewayCommand.AskToLeave _,
                    GatewayCommand.ListIds _,
                    GatewayCommand.OfferCode _,
                    GatewayCommand.StoreCode _,
                    GatewayCommand.Coordinate _,
                    GatewayCommand.UseOutbox _,
                    GatewayCommand.FindStart _,
                    GatewayCommand.ReadOutbox _,
                    GatewayCommand.Local _ -> route(command, new Asked(command, requestOf(command), Optional.empty()));
        }
        return Behaviors.same();
    }

    /** Pruning a history takes the rights of deleting its graph. */
    private static Request requestOf(GatewayCommand command) {
        return Request.of(
                command instanceof GatewayCommand.PruneHistory prune
                        ? new GatewayCommand.DeleteGraph(prune.graph(), prune.replyTo())
                        : command);
    }

    private void route(GatewayCommand asSent, Asked asked) {
        if (asked.pass().isEmpty() && inspection.isOfNode(asked.request())) {
            inquiry.gateway().tell(asked.command());
        } else if (inspection.isCoordinator()) {
            inspectUnlessForAnother(asSent, asked);
        } else {
            Members.coordinators(context.getSystem()).stream().findFirst().ifPresent(first -> forward(asSent, first));
        }
    }

    /** A coordinator that is to leave is asked itself, and wants to see the pass. */
    private void inspectUnlessForAnother(GatewayCommand asSent, Asked asked) {
        Optional<Address> other = asked.command() instanceof GatewayCommand.AskToLeave ask
                ? Members.coordinators(context.getSystem()).stream()
                        .filter(each -> Addresses.of(each).equals(ask.node()))
                        .filter(each -> !each.equals(context.getSystem().address()))
                        .findFirst()
                : Optional.empty();
        other.ifPresentOrElse(coordinator -> forward(asSent, coordinator), () -> inspect(asked));
    }

    private void forward(GatewayCommand command, Address coordinator) {
        VersionAnnouncement.gateway(context.getSystem(), coordinator).tell(command);
    }

    private void inspect(Asked asked) {
        Optional<String> refusal = inspection.refusal(asked.request(), asked.pass());
        if (refusal.isPresent()) {
            conclude(asked, refusal);
        } else {
            inquire(asked);
        }
    }

    private void inquire(Asked asked) {
        Request request = asked.request();
        Caller caller = inspection.caller(asked.pass());
        List<Asked> line = waiting.get(request.target());
        if (line != null) {
            line.add(asked);
        } else if (!RemoteAccessCheck.isNeeded(caller, request) || granted.has(grant(asked))) {
            conclude(asked, Optional.empty());
        } else {
            waiting.put(request.target(), new ArrayList<>(List.of(asked)));
            context.pipeToSelf(
                    inquiry.into(caller, request),
                    (verdict, silence) -> new Inquired(grant(asked), Optional.ofNullable(verdict)));
        }
    }

    /** The verdict holds for all parts that have waited. Where there is none they are dropped: their clients have asked again. */
    private void onInquired(Inquired inquired) {
        List<Asked> line =
                Objects.requireNonNull(waiting.remove(inquired.about().graph()));
        inquired.verdict().ifPresent(verdict -> {
            if (verdict.refusal().isEmpty() && verdict.lasts()) {
                granted.add(inquired.about());
            }
            for (Asked asked : line) {
                if (grant(asked).equals(inquired.about())
                        && !waiting.containsKey(asked.request().target())) {
                    conclude(asked, verdict.refusal());
                } else {
                    inquire(asked);
                }
            }
        });
    }

    private static Grant grant(Asked asked) {
        return new Grant(
                asked.pass().map(Pass::name).orElse(""),
                asked.request().action(),
                asked.request().target());
    }

    private void conclude(Asked asked, Optional<String> refusal) {
        inspection.record(asked.request(), asked.pass(), refusal);
        refusal.ifPresentOrElse(asked.request()::refuse, () -> inquiry.gateway().tell(asked.command()));
    }
}
