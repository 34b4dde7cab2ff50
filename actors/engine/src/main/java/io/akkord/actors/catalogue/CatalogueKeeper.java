package io.akkord.actors.catalogue;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.ClientReply;
import io.akkord.persistence.schema.CoordinationEventSchema;
import io.akkord.persistence.store.GraphIndex;
import java.util.Optional;

/**
 * The one singleton on the coordinators. It keeps the {@link GraphCatalogue} alive, as Akka starts no singleton anew that ended, and the {@link
 * CoordinationEntity} from when somebody first asks for it. It answers in their place if a journal is damaged or unreadable.
 */
public final class CatalogueKeeper extends AbstractBehavior<CatalogueCommand> {

    private final EntityIncarnations catalogue;
    private final EntityIncarnations coordination;

    private CatalogueKeeper(
            ActorContext<CatalogueCommand> context,
            NodeSettings.Storage storage,
            NodeSettings.Coordinator settings,
            ClusterLoad loads,
            AbandonedGraphs leftovers,
            GraphIndex index) {
        super(context);
        this.catalogue = new EntityIncarnations(
                GraphCatalogue.NAME,
                context,
                lives -> GraphCatalogue.create(storage, settings, loads, leftovers, index, lives));
        this.coordination = new EntityIncarnations(
                CoordinationEventSchema.ID,
                context,
                lives -> CoordinationEntity.create(storage, settings.lockLease(), lives));
        catalogue.start();
    }

    /**
     * The behavior.
     *
     * @param storage says where the journal is
     * @param leftovers is told which graphs are open
     */
    public static Behavior<CatalogueCommand> create(
            NodeSettings.Storage storage,
            NodeSettings.Coordinator settings,
            ClusterLoad loads,
            AbandonedGraphs leftovers,
            GraphIndex index) {
        return Behaviors.setup(context -> new CatalogueKeeper(context, storage, settings, loads, leftovers, index));
    }

    @Override
    public Receive<CatalogueCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(EntityIncarnations.Step.class, this::onStep)
                .onMessage(CatalogueCommand.ToArbiter.class, this::onToArbiter)
                .onMessage(CatalogueCommand.class, this::onCommand)
                .build();
    }

    private Behavior<CatalogueCommand> onStep(EntityIncarnations.Step step) {
        step.action().run();
        return this;
    }

    private Behavior<CatalogueCommand> onToArbiter(CatalogueCommand.ToArbiter to) {
        coordination
                .damage()
                .ifPresentOrElse(
                        found -> to.replyTo().tell(new ClientReply.Damaged(found.message())),
                        () -> coordination.tell(to));
        return this;
    }

    private Behavior<CatalogueCommand> onCommand(CatalogueCommand command) {
        Optional<CatalogueReply> unusable =
                catalogue.damage().map(found -> new CatalogueReply.Unusable(found.message()));
        if (unusable.isEmpty()) {
            catalogue.tell(command);
            return this;
        }
        switch (command) {
            case CatalogueCommand.EnterGraph enter -> enter.replyTo().tell(unusable.get());
            case CatalogueCommand.ListGraphs(var replyTo) -> replyTo.tell(unusable.get());
            case CatalogueCommand.AdmitGraph admit -> admit.replyTo().tell(unusable.get());
            case GraphCatalogue.PruneNow(var done) -> done.complete(false);
            case CatalogueCommand.LeaveGraph _,
                    CatalogueCommand.GraphAwake _,
                    CatalogueCommand.GraphAsleep _,
                    CatalogueCommand.WakeLater _,
                    CatalogueCommand.GraphGone _,
                    CatalogueCommand.GraphStays _,
                    CatalogueCommand.ToArbiter _,
                    CatalogueCommand.ReportUsage _,
                    CatalogueCommand.ClaimSlots _,
                    CatalogueCommand.QueueGraph _,
                    CatalogueCommand.ReleaseSlots _,
                    CatalogueCommand.Local _ -> catalogue.tell(command);
        }
        return this;
    }
}
