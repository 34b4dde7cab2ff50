package io.akkord.actors.serialization;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.SealedTypes;

/** Tells Jackson how the core's messages, which have no annotations, name the kind of a nested command. */
final class ProtocolModule extends SimpleModule {
    private static final long serialVersionUID = 1L;

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    private interface Named {}

    /** A signature covers only these commands, so it can be neither nested nor put on a local message. */
    interface Signed {
        @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
        @JsonSubTypes({
            @JsonSubTypes.Type(value = GatewayCommand.ToGraph.class, name = "ToGraph"),
            @JsonSubTypes.Type(value = GatewayCommand.DeleteGraph.class, name = "DeleteGraph"),
            @JsonSubTypes.Type(value = GatewayCommand.PruneHistory.class, name = "PruneHistory"),
            @JsonSubTypes.Type(value = GatewayCommand.ListAll.class, name = "ListAll"),
            @JsonSubTypes.Type(value = GatewayCommand.AskToLeave.class, name = "AskToLeave"),
            @JsonSubTypes.Type(value = GatewayCommand.ListIds.class, name = "ListIds"),
            @JsonSubTypes.Type(value = GatewayCommand.OfferCode.class, name = "OfferCode"),
            @JsonSubTypes.Type(value = GatewayCommand.StoreCode.class, name = "StoreCode"),
            @JsonSubTypes.Type(value = GatewayCommand.UseOutbox.class, name = "UseOutbox"),
            @JsonSubTypes.Type(value = GatewayCommand.FindStart.class, name = "FindStart"),
            @JsonSubTypes.Type(value = GatewayCommand.ReadOutbox.class, name = "ReadOutbox"),
            @JsonSubTypes.Type(value = GatewayCommand.Coordinate.class, name = "Coordinate")
        })
        GatewayCommand command();
    }

    ProtocolModule() {
        super("akkord-protocol");
        setMixInAnnotation(GraphCommand.class, Named.class);
        setMixInAnnotation(GatewayCommand.Signed.class, Signed.class);
        for (Class<?> command : SealedTypes.records(GraphCommand.class)) {
            registerSubtypes(new NamedType(command, command.getSimpleName()));
        }
    }
}
