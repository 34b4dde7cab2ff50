package io.akkord.cluster.check;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.membership.Addresses;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.Units;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Checks that a coordinator can connect back to this process, because Akka replies over a connection of its own. */
public final class ReverseConnectionCheck {

    private ReverseConnectionCheck() {}

    /**
     * Asks the coordinator what any actor system answers.
     *
     * @param visit by which it has let this process in
     */
    public static Finding check(ActorSystem<?> system, ProbeResult visit, Duration patience) {
        HostPort at = visit.coordinator();
        Address there = new Address(system.address().protocol(), system.name(), at.host(), at.port());

        String own = system.address().hostPort().replaceFirst(".*@", "");
        return ask(system, there, patience)
                .thenApply(answer -> Check.WAY_BACK.ok(at + " reaches " + own))
                .exceptionally(silence -> Check.WAY_BACK.failed(at + " accepts this program, but its answer has not"
                        + " reached " + own + " in " + Units.show(patience)
                        + ". Unless the coordinator is just starting or busy,"
                        + " open that port for it in the firewall (akkord.port-range fixes the ports), or give an"
                        + " address that it reaches by --host or akkord.host"
                        + (visit.wasGreeted()
                                ? ""
                                : ". Or its akkord.name is not " + system.name() + ", or its --host is not written "
                                        + at.host() + ": its release does not report these settings")))
                .toCompletableFuture()
                .join();
    }

    private static CompletionStage<?> ask(ActorSystem<?> system, Address node, Duration patience) {
        try {
            return Addresses.ping(system, node, patience);
        } catch (IllegalStateException ended) {
            return CompletableFuture.failedStage(ended);
        }
    }
}
