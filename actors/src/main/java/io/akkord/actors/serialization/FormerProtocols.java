package io.akkord.actors.serialization;

import akka.actor.typed.Behavior;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.actors.compat.OldProtocolResponder;
import io.akkord.actors.compat.WithoutAttributes;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.core.message.Build;
import io.akkord.core.protocol.GatewayCommand;

/** Gives access to all that only the clients and nodes of older releases need. */
public final class FormerProtocols {
    private FormerProtocols() {}

    /** Returns a copy of a mapper for readers without {@link ClusterFeature#ATTRIBUTES}. */
    public static ObjectMapper withoutAttributes(ObjectMapper mapper) {
        return mapper.copy().registerModule(new WithoutAttributes());
    }

    /** Returns the gateway that tells clients of release 0.1 to upgrade. */
    public static Behavior<GatewayCommand> firstGateway(Build own) {
        return OldProtocolResponder.create(own);
    }
}
