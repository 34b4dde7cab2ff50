package io.akkord.actors.gateway;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.membership.Members;
import io.akkord.actors.membership.VersionAnnouncement;
import io.akkord.actors.outbox.NodeOutbox;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.actors.supervisor.RefusingReplies;
import io.akkord.actors.supervisor.Supervisors;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.core.catalogue.CatalogueRequests;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.IndexUnusableException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** The door of a node for clients: passes commands to supervisors wherever they are, and gathers listings. */
public final class Gateway extends AbstractBehavior<GatewayCommand> {

    private final ActorRef<CatalogueCommand> catalogue;
    private final CatalogueRequests requests;
    private final NodeLeaving leaving;
    private final ActorRef<GatewayCommand> code;
    private final Supervisors supervisors;
    private final Optional<GraphIndex> index;

    private Gateway(
            ActorContext<GatewayCommand> context,
            ActorRef<CatalogueCommand> catalogue,
            ActorRef<GatewayCommand> code,
            Optional<GraphIndex> index,
            NodeLeaving leaving) {
        super(context);
        this.catalogue = catalogue;
        ActorRef<GatewayCommand> self = context.getSelf();
        this.requests = new CatalogueRequests(
                ActorRecipient.of(catalogue),
                (graph, command) -> self.tell(new GatewayCommand.ToGraph(graph, command)),
                this::ask);
        this.leaving = leaving;
        this.code = code;
        this.index = index;
        this.supervisors = Supervisors.get(context.getSystem());
    }

    /**
     * The behavior.
     *
     * @param code a {@link CodeReceiver}
     * @param index of the journal, if this node is a coordinator
     * @param leave has this node leave in good order
     */
    public static Behavior<GatewayCommand> create(
            ActorRef<CatalogueCommand> catalogue,
            ActorRef<DirectoryCommand> directory,
            ActorRef<GatewayCommand> code,
            Optional<GraphIndex> index,
            Runnable leave) {
        return Behaviors.setup(context ->
                new Gateway(context, catalogue, code, index, new NodeLeaving(context.getSystem(), directory, leave)));
    }

    @Override
    public Receive<GatewayCommand> createReceive() {
        return newReceiveBuilder().onAnyMessage(this::onMessage).build();
    }

    private Behavior<GatewayCommand> onMessage(GatewayCommand message) {
        return switch (message) {
            case GatewayCommand.ToGraph graph -> onToGraph(graph);
            case GatewayCommand.DeleteGraph graph -> onDelete(graph);
            case GatewayCommand.PruneHistory history -> onPrune(history);
            case GatewayCommand.ListAll request -> onList(request);
            case GatewayCommand.ListIds request -> onListIds(request);
            case GatewayCommand.Coordinate coordinate -> onCoordinate(coordinate);
            case GatewayCommand.ConnectBack request -> onConnectBack(request);
            case GatewayCommand.AskToLeave leave -> onAskToLeave(leave);
            case GatewayCommand.OfferCode code -> onCode(code);
            case GatewayCommand.StoreCode code -> onCode(code);
            case GatewayCommand.UseOutbox use -> atCoordinator(use, () -> outbox().use(use));
            case GatewayCommand.FindStart find -> atCoordinator(find, () -> outbox().find(find));
            case GatewayCommand.ReadOutbox read -> atCoordinator(read, () -> outbox().read(read));
            case GatewayCommand.Signed _, GatewayCommand.Local _ -> Behaviors.unhandled();
        };
    }

    /** Whoever reaches the node may send any name: one that no graph can have is refused, and ends nothing here. */
    private Behavior<GatewayCommand> onToGraph(GatewayCommand.ToGraph to) {

        refusalOf(to.graph())
                .ifPresentOrElse(
                        why -> RefusingReplies.answer(to.graph(), to.command(), new ClientReply.Refused(why)),
                        () -> supervisors.tell(to.graph(), to.command()));
        return this;
    }

    private static Optional<String> refusalOf(String name) {
        try {
            var _ = new GraphId(name);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Only a coordinator can free a name. Without an answer the client asks again. */
    private Behavior<GatewayCommand> onDelete(GatewayCommand.DeleteGraph delete) {
        Runnable deletion = () ->
                requests.delete(delete, (graph, then) -> freeName(index.orElseThrow(), graph, delete.replyTo(), then));
        return atCoordinator(delete, () -> outbox().unlessPending(delete.graph(), deletion));
    }

    private NodeOutbox outbox() {
        return NodeOutbox.of(getContext().getSystem());
    }

    private Behavior<GatewayCommand> atCoordinator(GatewayCommand command, Runnable action) {
        if (index.isPresent()) {
            action.run();
            return this;
        }
        List<Address> coordinators = Members.coordinators(getContext().getSystem());
        if (!coordinators.isEmpty()) {
            Address any = coordinators.get(ThreadLocalRandom.current().nextInt(coordinators.size()));
            VersionAnnouncement.gateway(getContext().getSystem(), any).tell(command);
        }
        return this;
    }

    private static void freeName(GraphIndex index, GraphId graph, Recipient<ClientReply> client, Runnable then) {
        index.freeName(graph, Long.MAX_VALUE).whenComplete((done, error) -> {
            if (error == null) {
                then.run();
            } else if (Results.causeOf(error) instanceof IndexUnusableException lasting) {
                client.tell(new ClientReply.Damaged(String.valueOf(lasting.getMessage())));
            }
        });
    }

    private Behavior<GatewayCommand> onPrune(GatewayCommand.PruneHistory prune) {
        return atCoordinator(prune, () -> outbox().unlessPending(prune.graph(), () -> requests.prune(prune)));
    }

    private <R> void ask(Consumer<Recipient<R>> question, Duration timeout, Consumer<Optional<R>> then) {
        ActorRecipient.ask(getContext().getSystem(), question, timeout)
                .whenComplete((reply, error) -> then.accept(Optional.ofNullable(reply)));
    }

    private Behavior<GatewayCommand> onCoordinate(GatewayCommand.Coordinate asked) {
        catalogue.tell(new CatalogueCommand.ToArbiter(asked.request(), asked.replyTo()));
        return this;
    }

    private Behavior<GatewayCommand> onCode(GatewayCommand command) {
        code.tell(command);
        return this;
    }

    private Behavior<GatewayCommand> onConnectBack(GatewayCommand.ConnectBack back) {
        DirectConnections.get(getContext().getSystem())
                .connect(new DirectConnections.Server(back.node(), back.host(), back.port()));
        return this;
    }

    private Behavior<GatewayCommand> onAskToLeave(GatewayCommand.AskToLeave ask) {
        leaving.asked(ask);
        return this;
    }

    private Behavior<GatewayCommand> onList(GatewayCommand.ListAll list) {
        requests.listAll(list.replyTo());
        return this;
    }

    private Behavior<GatewayCommand> onListIds(GatewayCommand.ListIds list) {
        requests.listIds(list);
        return this;
    }
}
