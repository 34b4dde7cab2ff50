package io.akkord.actors.membership;

import akka.actor.ActorIdentity;
import akka.actor.ActorPath;
import akka.actor.ActorSelection;
import akka.actor.Address;
import akka.actor.Identify;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.Patterns;
import com.typesafe.config.Config;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.core.message.Build;
import io.akkord.core.protocol.GatewayCommand;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Announces which {@link Build} a node runs, in the name of an actor that does nothing else. It is read by Akka's own
 * question for an actor, so that any two builds understand it, whatever else has changed between them. A node without
 * one is {@link Build#SILENT} if it has the actor {@link Addresses#STARTED}, which is always started later.
 */
public final class VersionAnnouncement {

    /** Where a configuration has the number of the protocol. */
    static final String PROTOCOL = "akkord-protocol";

    private static final String PREFIX = "akkord-build-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{1,9})-(.*)");
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private VersionAnnouncement() {}

    /** What a node with this configuration is. */
    public static Build build(Config config) {
        String release = VersionAnnouncement.class.getPackage().getImplementationVersion();
        return new Build(config.getInt(PROTOCOL), release == null ? "" : release);
    }

    /** What this node is. */
    public static Build own(ActorSystem<?> system) {
        return build(system.settings().config());
    }

    /** The gateway of a node that is of this one's protocol. */
    public static ActorRef<GatewayCommand> gateway(ActorSystem<?> system, Address node) {
        return ActorRefResolver.get(system)
                .resolveActorRef(
                        Addresses.path(node, Addresses.gateway(own(system).protocol())));
    }

    /** Lets others read what this node is, and that it has started. */
    public static void hang(ActorSystem<?> system) {
        Build own = own(system);
        String name = PREFIX + own.protocol() + "-" + own.release().replaceAll("[^\\w.+-]", "_");
        system.systemActorOf(Behaviors.empty(), name, Props.empty());
        system.systemActorOf(Behaviors.ignore(), Addresses.STARTED, Props.empty());
    }

    /**
     * Reads what a coordinator is.
     *
     * @return why this node and that one must exchange nothing, and what to do; empty if they may, or if it does not answer
     */
    public static CompletionStage<Optional<String>> misfit(ActorSystem<?> system, Address coordinator) {
        return askMisfit(system, coordinator).exceptionally(unanswered -> Optional.empty());
    }

    /** As {@link #misfit}, but fails if the coordinator does not answer. */
    static CompletionStage<Optional<String>> askMisfit(ActorSystem<?> system, Address coordinator) {
        return find(system, coordinator, Addresses.STARTED)
                .thenCompose(started -> started.isEmpty()
                        ? CompletableFuture.completedStage(Optional.<String>empty())
                        : of(system, coordinator)
                                .thenApply(build -> own(system)
                                        .refusal(
                                                "this program", "the cluster at " + Addresses.of(coordinator), build)));
    }

    /** What a node is; fails if it does not answer. */
    public static CompletionStage<Build> of(ActorSystem<?> system, Address node) {
        return find(system, node, PREFIX + "*")
                .thenApply(plate -> plate.map(VersionAnnouncement::read).orElse(Build.SILENT));
    }

    private static Build read(ActorPath plate) {
        Matcher name = NAME.matcher(plate.name());
        return name.matches() ? new Build(Integer.parseInt(name.group(1)), name.group(2)) : Build.SILENT;
    }

    /** One of our actors on a node of any build; empty if it has none of that name. Fails if the node does not answer. */
    public static CompletionStage<Optional<ActorPath>> find(ActorSystem<?> system, Address node, String name) {
        ActorSelection place = Adapter.toClassic(system).actorSelection(Addresses.path(node, name));
        return Stages.detach(Patterns.ask(place, new Identify(name), PATIENCE))
                .thenApply(answer -> ((ActorIdentity) answer).getActorRef().map(akka.actor.ActorRef::path))
                .thenCompose(found -> found.isPresent()
                        ? CompletableFuture.completedStage(found)
                        : Addresses.ping(system, node, PATIENCE).thenApply(alive -> found));
    }
}
