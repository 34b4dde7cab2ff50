package io.akkord.actors.operator;

import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.api.GraphId;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.core.await.OutsideValues;
import io.akkord.core.await.SignalTries;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/**
 * What operators do to a graph beyond what its handle offers. Methods return when the journal holds the change.
 * Safe for use by several threads.
 */
public final class OperatorRequests {
    private static final int MOST_SIGNAL_CHARS = 16 * 1024;

    private final OperatorChannel channel;

    public OperatorRequests(OperatorChannel channel) {
        this.channel = channel;
    }

    /** The name that the session proves by a token or a certificate. */
    public Optional<String> user() {
        return channel.user();
    }

    public GraphStatus pause(GraphId graph, String by, String reason) {
        return change(graph, asker -> new GraphCommand.PauseGraph(by, reason, asker));
    }

    public GraphStatus unpause(GraphId graph, String by) {
        return change(graph, asker -> new GraphCommand.UnpauseGraph(by, asker));
    }

    /** Starts the next tries of the tasks that are being retried without waiting for their back-off. */
    public GraphStatus retryNow(GraphId graph, String by) {
        return change(graph, asker -> new GraphCommand.RetryNow(by, asker));
    }

    /** Fails the tasks whose stored results the graph is waiting for. */
    public GraphStatus declareLost(GraphId graph, String by) {
        long request = ThreadLocalRandom.current().nextLong();
        return change(graph, asker -> new GraphCommand.DeclareLost(request, by, asker));
    }

    /**
     * Has the cluster make a value of one of the graph's classes, which the caller need not have. It changes nothing.
     *
     * @param text a string as it is, or JSON for any other type
     * @throws GraphRejectedException if the text is not such a value
     */
    public AdminReply.Converted convert(GraphId graph, String type, String text) {
        if (text.length() > MOST_SIGNAL_CHARS) {
            throw new GraphRejectedException(
                    "the value has more than " + MOST_SIGNAL_CHARS + " characters; send it from a program");
        }
        ProgramCode program = channel.askGraph(ClientReply.Program.class, graph, GraphCommand.GetProgram::new)
                .code()
                .orElse(ProgramCode.NONE);
        return channel.ask(
                AdminReply.Converted.class, asker -> new AdminCommand.ConvertSignal(program, type, text, true, asker));
    }

    /** As {@link Session#signal(GraphId, String, Object, String)}, with a value from {@link #convert}. */
    public GraphStatus signal(GraphId graph, String name, AdminReply.Converted value, Optional<String> idempotencyKey) {
        long id = OutsideValues.signalId(
                name, idempotencyKey.orElseGet(() -> UUID.randomUUID().toString()));
        long digest = SegmentCodec.digest(value.value());
        SignalTries tries = new SignalTries(value.types(), idempotencyKey.isEmpty(), System::nanoTime);
        return change(
                graph, asker -> new GraphCommand.SendSignal(id, name, tries.next(), 1, digest, value.value(), asker));
    }

    /** Returns what the pools use now, and what they have used in the last hour. */
    public AdminReply.Pools pools() {
        return channel.ask(AdminReply.Pools.class, asker -> new AdminCommand.GetPools(true, true, asker));
    }

    private GraphStatus change(GraphId graph, Function<Recipient<ClientReply>, GraphCommand> command) {
        return channel.askGraph(ClientReply.Accepted.class, graph, command).status();
    }
}
