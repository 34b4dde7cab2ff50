package io.akkord.actors.membership;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import java.util.Set;

/** The coordinators that do not answer the heartbeats of this node's worker. Safe for use by several threads. */
final class SilentCoordinators implements Extension {

    private static final ExtensionId<SilentCoordinators> ID = new ExtensionId<>() {
        @Override
        public SilentCoordinators createExtension(ActorSystem<?> system) {
            return new SilentCoordinators();
        }
    };

    private volatile Set<Address> addresses = Set.of();

    private SilentCoordinators() {}

    static SilentCoordinators get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    void set(Set<Address> now) {
        addresses = now;
    }

    boolean contains(Address coordinator) {
        return addresses.contains(coordinator);
    }
}
