package io.akkord.cluster.node;

import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.cluster.DowningProvider;
import akka.cluster.sbr.SplitBrainResolver;
import akka.cluster.sbr.SplitBrainResolverSettings;
import io.akkord.actors.membership.DataCentres;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/**
 * Who puts members out of the cluster: among coordinators Akka's split brain resolver, which waits until nothing changes any more
 * and then does what {@link CoordinatorStrategy} decides. Nobody among workers and clients. Akka makes it, by its name in {@code
 * akka.cluster.downing-provider-class}.
 */
public final class CoordinatorDowning extends DowningProvider {

    private final ActorSystem system;
    private final SplitBrainResolverSettings settings;

    /** As Akka calls it. */
    public CoordinatorDowning(ActorSystem system) {
        this.system = system;
        this.settings = new SplitBrainResolverSettings(system.settings().config());
    }

    @Override
    public FiniteDuration downRemovalMargin() {
        return Cluster.get(system).settings().DownRemovalMargin();
    }

    @Override
    public Option<Props> downingActorProps() {
        Cluster cluster = Cluster.get(system);
        if (!cluster.selfDataCenter().equals(DataCentres.COORDINATORS)) {
            return Option.empty();
        }
        return Option.apply(SplitBrainResolver.props(
                settings.DowningStableAfter(),
                new CoordinatorStrategy(cluster.selfDataCenter(), cluster.selfUniqueAddress())));
    }
}
