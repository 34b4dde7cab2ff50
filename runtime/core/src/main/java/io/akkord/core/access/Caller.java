package io.akkord.core.access;

import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.graph.Provenance;
import java.util.Optional;

/**
 * A client, and what it may do. Each refusal names the right that is missing.
 *
 * @param name as it was proved; empty if none was
 */
public record Caller(String name, Users users) {

    private static final String SETTING = "akkord.access.";

    private boolean isUnnamed() {
        return name.isEmpty() || users.byName().isEmpty();
    }

    private Right right() {
        return isUnnamed()
                ? users.unnamed()
                : users.named(name).map(User::right).orElse(Right.NONE);
    }

    /** Why it may not do this to anything. */
    public Optional<String> refusal(Action action, String target) {
        return right().includes(action.needs())
                ? Optional.empty()
                : Optional.of(lacks(action.needs(), action.phrase(target)));
    }

    /** Whether {@link #refusal(Action, GraphSummary)} has to be asked too. A scattered value is everybody's who has an equal one. */
    public boolean mustOwn(Action action, String target) {
        boolean scatters = StandingGraphs.isScattered(target) && (action == Action.SUBMIT || action == Action.SIGNAL);
        return action.changesGraph() && right() != Right.OPERATOR && !scatters;
    }

    /** Why it may not do this to that graph. One without tasks is nobody's yet. */
    public Optional<String> refusal(Action action, GraphSummary graph) {
        if (graph.status().tasks() == 0 || owns(graph)) {
            return Optional.empty();
        }
        String whose = graph.provenance().map(it -> "belongs to " + it.owner()).orElse("has no owner");
        return Optional.of(lacks(Right.OPERATOR, action.phrase(graph.status().id() + ", which " + whose)));
    }

    /** Clients without a name share all graphs that are no user's. */
    public boolean owns(GraphSummary graph) {
        String owner = graph.provenance().map(Provenance::owner).orElse("");
        return graph.status().tasks() > 0 && (isUnnamed() ? users.named(owner).isEmpty() : name.equals(owner));
    }

    private String lacks(Right needed, String deed) {
        String who = name.isEmpty() ? "a client without a name" : name;
        return who + " may not " + deed + ": that needs the role " + needed.word() + ", and " + has();
    }

    private String has() {
        String has = "has " + (right() == Right.NONE ? "none" : right().word());
        if (isUnnamed()) {
            return "it " + has + " (" + SETTING
                    + "unnamed). Pass your token with --token-file or AKKORD_TOKEN_FILE, or your user"
                    + " certificate with --certs; a node certificate does not identify a user";
        }
        return users.named(name).isPresent()
                ? name + " " + has + ". An operator can change " + SETTING + "users." + name + ".right"
                : "the coordinator lists no such user. An operator can add " + SETTING + "users." + name;
    }
}
