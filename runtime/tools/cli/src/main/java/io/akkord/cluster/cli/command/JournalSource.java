package io.akkord.cluster.cli.command;

import io.akkord.api.GraphId;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.store.JournalOpenElsewhereException;
import io.akkord.persistence.store.JournalUnavailableException;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;

/** A journal that a command opens itself, or reads through the coordinator that has it open. */
public final class JournalSource {

    @Mixin
    private final JournalOptions options = new JournalOptions();

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    public JournalOptions options() {
        return options;
    }

    public boolean json() {
        return options.json();
    }

    /** Asks a cluster only if one is named: the one at the usual address may have another journal. */
    public <T> T use(CommandContext context, Supplier<T> closed, Function<ClusterAccess, T> running) {
        try {
            return namesOnlyCluster() ? ask(context, running) : closed.get();
        } catch (JournalOpenElsewhereException open) {
            if (connection.addresses().isEmpty()) {
                throw new JournalUnavailableException(
                        open.getMessage() + ". Or ask the running coordinator, with --cluster HOST:PORT", open);
            }
            return askInstead(context, open, running);
        }
    }

    /** As {@link #use}, for a question about one graph: where there is no closed journal, the usual cluster is asked too. */
    public <T> T useFor(GraphId graph, CommandContext context, Supplier<T> closed, Function<ClusterAccess, T> running) {
        try {
            boolean isElsewhere =
                    !options.namesJournal() && options.find(graph.value()).isEmpty();
            return namesOnlyCluster() || isElsewhere ? ask(context, running) : closed.get();
        } catch (JournalOpenElsewhereException open) {
            return askInstead(context, open, running);
        }
    }

    /** The journal of a cluster, as it is by now. */
    public static GraphJournal journalOf(ClusterAccess access) {
        return GraphJournal.of(access.admin().journal());
    }

    private boolean namesOnlyCluster() {
        return !connection.addresses().isEmpty() && !options.namesJournal();
    }

    private <T> T askInstead(
            CommandContext context, JournalOpenElsewhereException open, Function<ClusterAccess, T> running) {
        context.terminal().say(open.holder() + " has the journal open, so this command reads it through the cluster");
        return ask(context, running);
    }

    private <T> T ask(CommandContext context, Function<ClusterAccess, T> running) {
        try (ClusterAccess access =
                context.connector().connect(connection.config(options.settings()), connection.addresses())) {
            return running.apply(access);
        }
    }
}
