package io.akkord.actors.gateway;

import java.util.Optional;
import io.akkord.actors.membership.ClusterVersions;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.protocol.CatalogueCommand;
import io.akkord.actors.protocol.CatalogueReply;
import io.akkord.actors.protocol.ClientReply;
import io.akkord.actors.protocol.DirectoryCommand;
import io.akkord.actors.protocol.GatewayCommand;
import io.akkord.actors.protocol.GraphCommand;
import io.akkord.actors.supervisor.RefusingReplies;
import io.akkord.actors.supervisor.Supervisors;
import io.akkord.api.GraphId;
import java.time.Duration;

/** The door of a node for clients: passes commands to supervisors wherever they are, and gathers listings. */
public final class Gateway extends AbstractBehavior<GatewayCommand> {

    private final ActorRef<CatalogueCommand> catalogue;
    private final NodeLeaving leaving;
    private final ActorRef<GatewayCommand> code;
    private final Supervisors supervisors;

    private Gateway(
            ActorContext<GatewayCommand> context,
            ActorRef<CatalogueCommand> catalogue,
            ActorRef<GatewayCommand> code,
            NodeLeaving leaving) {
        super(context);
        this.catalogue = catalogue;
        this.leaving = leaving;
        this.code = code;
        this.supervisors = Supervisors.get(context.getSystem());
    }

    /**
     * The behavior.
     *
     * @param code a {@link CodeReceiver}
     * @param leave has this node leave in good order
     */
    public static Behavior<GatewayCommand> create(
            ActorRef<CatalogueCommand> catalogue,
            ActorRef<DirectoryCommand> directory,
            ActorRef<GatewayCommand> code,
            Runnable leave) {
        return Behaviors.setup(context ->
                new Gateway(context, catalogue, code, new NodeLeaving(context.getSystem(), directory, leave)));
    }

    @Override
    public Receive<GatewayCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(GatewayCommand.ToGraph.class, this::onToGraph)
                .onMessage(GatewayCommand.DeleteGraph.class, this::onDelete)
                .onMessage(GatewayCommand.ListAll.class, this::onList)
                .onMessage(GatewayCommand.ListIds.class, this::onListIds)
                .onMessage(GatewayCommand.Coordinate.class, this::onCoordinate)
                .onMessage(GatewayCommand.ConnectBack.class, this::onConnectBack)
                .onMessage(GatewayCommand.AskToLeave.class, this::onAskToLeave)
                .onMessage(GatewayCommand.OfferCode.class, this::onCode)
                .onMessage(GatewayCommand.StoreCode.class, this::onCode)
                .build();
    }

    /** Whoever reaches the node may send any name: one that no graph can have is refused, and ends nothing here. */
    private Behavior<GatewayCommand> onToGraph(GatewayCommand.ToGraph to) {
        
refusalOf(to.graph()).ifPresentOrElse(
 why -> RefusingReplies.answer(to.graph(), to.command(), new ClientReply.Refused(why)),
 () -> supervisors.tell(to.graph(), to.command()));
 return this;
 }

 private Optional<String> refusalOf(String name) {
 try {
 return ClusterVersions.get(getContext().getSystem()).refusalOf(new GraphId(name));
 } catch (IllegalArgumentException e) {
 return Optional.of(String.valueOf(e.getMessage()));
 }
 }

    /** Without an answer of the graph the client asks again. */
    private Behavior<GatewayCommand> onDelete(GatewayCommand.DeleteGraph delete) {
        AskPattern.<GatewayCommand, CatalogueCommand>ask(
                        getContext().getSelf(),
                        told -> new GatewayCommand.ToGraph(delete.graph(), new GraphCommand.PruneGraph(told)),
                        Duration.ofSeconds(30),
                        getContext().getSystem().scheduler())
                .thenAccept(answer -> {
                    if (answer instanceof CatalogueCommand.GraphGone) {
                        catalogue.tell(answer);
                        delete.replyTo().tell(new ClientReply.Deleted());
                    } else {
                        delete.replyTo()
                                .tell(new ClientReply.Refused("graph " + delete.graph()
                                        + " cannot be deleted: it has begun anew, has no journal, or its disk is full; see: akkord status "
                                        + delete.graph()));
                    }
                });
        return this;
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
        ActorRef<CatalogueReply> listing = getContext()
                .<Object>spawnAnonymous(Listing.create(getContext().getSelf(), list.replyTo()))
                .narrow();
        catalogue.tell(new CatalogueCommand.ListGraphs(listing));
        return this;
    }

    /** Without an answer of the catalogue the client asks again. */
    private Behavior<GatewayCommand> onListIds(GatewayCommand.ListIds list) {
        AskPattern.<CatalogueCommand, CatalogueReply>ask(
                        catalogue,
                        CatalogueCommand.ListGraphs::new,
                        Duration.ofSeconds(5),
                        getContext().getSystem().scheduler())
                .thenAccept(reply -> list.replyTo().tell(IdPage.of(reply, list)));
        return this;
    }
}
