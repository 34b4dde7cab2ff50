package io.akkord.actors.gateway;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.node.DatabaseCode;
import io.akkord.actors.node.NodeSettings;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.CodePart;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.space.SpaceLevel;
import io.akkord.execution.checkpoint.StoreAwayException;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.checkpoint.StoreMarker;
import io.akkord.execution.checkpoint.StoreRows;
import io.akkord.execution.checkpoint.SupportFiles;
import io.akkord.execution.code.SharedCode;
import io.akkord.execution.space.SpaceGauge;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the code that clients send. It waits for the disk or the bucket, so that the gateway does not. */
public final class CodeReceiver {

    private static final Logger LOG = LoggerFactory.getLogger(CodeReceiver.class);

    private final boolean allowed;
    private final SharedCode store;
    private final StoreLocation place;
    private final SpaceGauge space;
    private final DirectConnections lines;

    private CodeReceiver(NodeSettings settings, DirectConnections lines) {
        this.lines = lines;
        this.allowed = settings.code().stores();
        this.store = DatabaseCode.orOutside(settings, false);
        this.place = settings.storage().checkpoints();
        this.space = SpaceGauge.of(
                List.of(place.directory().orElse(settings.code().kept())),
                settings.storage().limits());
    }

    /** The behavior, for a dispatcher that may block. */
    public static Behavior<GatewayCommand> create(NodeSettings settings) {
        return Behaviors.setup(
                context -> new CodeReceiver(settings, DirectConnections.get(context.getSystem())).receive());
    }

    private Behavior<GatewayCommand> receive() {
        return Behaviors.receive(GatewayCommand.class)
                .onMessage(
                        GatewayCommand.OfferCode.class, offer -> answer(offer.replyTo(), () -> wanted(offer.hashes())))
                .onMessage(GatewayCommand.StoreCode.class, sent -> answer(sent.replyTo(), () -> take(sent.part())))
                .build();
    }

    /** The marks go first, so that a file which is reported as present is not pruned. */
    private ClientReply wanted(List<String> hashes) throws IOException {
        try {
            new SupportFiles(place).markUsed(hashes);
        } catch (IOException e) {
            throw new StoreAwayException("the marks of unused code in " + place + " cannot be removed: " + e, e);
        }
        return new ClientReply.CodeWanted(store.lacking(hashes));
    }

    private ClientReply take(CodePart part) throws IOException {
        if (StoreRows.of(place).isEmpty()) {
            StoreMarker.requireMounted(place);
        }
        return space.isAtLeast(SpaceLevel.NO_ADMISSION)
                ? new ClientReply.Refused(space.refusal())
                : new ClientReply.PartTaken(store.take(part));
    }

    private Behavior<GatewayCommand> answer(Recipient<ClientReply> client, Callable<ClientReply> reply) {
        try {
            lines.send(
                    client,
                    allowed
                            ? reply.call()
                            : new ClientReply.Refused(
                                    "the coordinator does not accept sent code; set akkord.allow-code = on"
                                            + " for coordinators and workers"));
        } catch (StoreAwayException away) {
            // After a refusal the graph would be recorded without its code. Without an answer, the client repeats the
            // upload.
            LOG.warn("an upload of code waits: {}", away.getMessage());
        } catch (Exception e) {
            lines.send(client, new ClientReply.Refused("it cannot be stored in " + store + ": " + e));
        }
        return Behaviors.same();
    }
}
