package io.akkord.execution.client;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.api.internal.view.SessionView;
import io.akkord.core.access.StreamOwnership;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.call.BodySession;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Finds the pool, the priority and the weight of a session's new graphs. Each comes from the options, else from a view of the session,
 * else from the parent graph or the settings. A round of a stream inherits from the round before it. Safe for use by several threads.
 */
final class SharingDefaults {
    private final GatewayClient gateway;
    private final BooleanSupplier isInTask;
    private volatile Sharing settings = Sharing.NONE;

    SharingDefaults(GatewayClient gateway, BooleanSupplier isInTask) {
        this.gateway = gateway;
        this.isInTask = isInTask;
    }

    void configure(Sharing values) {
        settings = values;
    }

    /** Returns the values that the caller has chosen for its session. */
    Sharing chosen() {
        Sharing ofView = SessionView.current().chosen();
        Sharing configured = settings;
        return configured.equals(Sharing.NONE) || parent().isPresent() ? ofView : ofView.orElse(configured);
    }

    private Optional<GraphId> parent() {
        return SessionView.current()
                .parent()
                .or(() -> isInTask.getAsBoolean() && Session.current() instanceof BodySession body
                        ? Optional.of(body.graph())
                        : Optional.empty());
    }

    /** @param onlyWaits whether the graph has no work, like the round with which a pause takes a stream's next number */
    SubmissionTerms termsOf(GraphId id, GraphOptions options, boolean onlyWaits) {
        Optional<String> operated = StreamOwnership.roundOfRequest(id.value());
        Optional<String> before = StreamOwnership.roundBefore(id.value());
        // Whoever pauses or resumes a stream does not move it to their own pool.
        Sharing own = operated.isPresent() || (before.isPresent() && onlyWaits) ? Sharing.NONE : chosen();
        return terms(
                options,
                own,
                operated.or(() -> before)
                        .map(GraphId::new)
                        .flatMap(this::valuesOf)
                        .or(() -> parent().flatMap(this::valuesOf)));
    }

    SubmissionTerms termsOfRun(GraphId schedule) {
        return terms(GraphOptions.DEFAULT, Sharing.NONE, valuesOf(schedule));
    }

    private SubmissionTerms terms(GraphOptions options, Sharing own, Optional<Sharing> inherited) {
        if (own.equals(Sharing.NONE)
                && inherited.isEmpty()
                && options.pool().isEmpty()
                && options.priority().isEmpty()) {
            return new SubmissionTerms(options, Optional.empty());
        }
        Sharing all = Sharing.of(options).orElse(own).orElse(inherited.orElse(Sharing.NONE));

        return new SubmissionTerms(
                options.withSharing(all), inherited.map(values -> values.pool().orElse("")));
    }

    /** Whether the session's values would change a graph that exists. */
    boolean differFrom(GraphId graph) {
        Sharing own = chosen();
        return !own.equals(Sharing.NONE)
                && valuesOf(graph)
                        .filter(present -> !own.orElse(present).equals(present))
                        .isPresent();
    }

    /** The graph is asked each time, because an operator may have changed its values. */
    private Optional<Sharing> valuesOf(GraphId graph) {

        ClientReply reply = gateway.runtime().await(gateway.ask(graph.value(), GraphCommand.GetStatus::new));
        if (!(reply instanceof ClientReply.Status known)) {
            throw ResultFetcher.exception(reply);
        }
        return Optional.of(known.status()).filter(status -> status.tasks() > 0).map(Sharing::of);
    }
}
