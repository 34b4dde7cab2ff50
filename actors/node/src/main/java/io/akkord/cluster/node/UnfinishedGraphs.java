package io.akkord.cluster.node;

import io.akkord.actors.supervisor.AbandonedGraphs;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.execution.log.Notice;
import io.akkord.persistence.chain.HighWaterMark;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What ended programs left unfinished in the journal of a program that is its own cluster. It waits, and the program's user
 * is told in one line how much of it is kept, how to go on with it, and how to forget it.
 */
final class UnfinishedGraphs {

    private static final Logger LOG = LoggerFactory.getLogger(UnfinishedGraphs.class);

    /** The notice should precede the program's own output, but is not worth a longer wait. */
    private static final int NOTICE_SECONDS = 3;

    /** A program that submits a graph again expects the earlier one to be cancelled by then. */
    private static final int FORGET_SECONDS = 120;

    private static final int NAMED = 3;

    private final String resume;
    private final Path directory;
    private final AbandonedGraphs leftovers;
    private final boolean isNew;

    private UnfinishedGraphs(String resume, Path directory, boolean isNew) {
        this.isNew = isNew;
        this.resume = resume;
        this.directory = directory;
        this.leftovers = resume.equals("on") ? AbandonedGraphs.thatGoOn() : AbandonedGraphs.thatWait();
    }

    /** Must be called before the node creates its journal. */
    static UnfinishedGraphs of(NodePlan plan) {
        return new UnfinishedGraphs(SettingsReader.localResume(plan.config()), plan.directory(), isNew(plan));
    }

    /** The marks remain while the journal itself is being replaced. */
    private static boolean isNew(NodePlan plan) {
        Path journal = plan.settings().storage().journal();
        return plan.database().isEmpty()
                && Files.notExists(journal)
                && Files.notExists(HighWaterMark.directoryBeside(journal));
    }

    AbandonedGraphs leftovers() {
        return leftovers;
    }

    /** Looks what there is; mostly nothing. If the answer is slow, the program starts and the notice follows. */
    void announce(Session session) {
        if (isNew || resume.equals("on")) {
            return;
        }
        try {
            leftovers
                    .found()
                    .thenApply(UnfinishedGraphs::withoutEntities)
                    .thenCompose(ids -> ids.isEmpty() ? CompletableFuture.completedFuture(null) : tell(session, ids))
                    .toCompletableFuture()
                    .get(resume.equals("forget") ? FORGET_SECONDS : NOTICE_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException slow) {
            LOG.debug("the search for unfinished graphs in {} goes on", directory);
        } catch (ExecutionException e) {
            LOG.warn("cannot determine which graphs earlier programs left unfinished in {}", directory, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The graph of an entity never ends. It holds the user's data, so it is neither reported nor forgotten. */
    private static List<String> withoutEntities(List<String> ids) {
        return ids.stream().filter(id -> !StandingGraphs.isEntity(id)).toList();
    }

    private CompletionStage<Void> tell(Session session, List<String> ids) {
        boolean forget = resume.equals("forget");
        List<CompletableFuture<GraphStatus>> answers = ids.stream()
                .limit(forget ? ids.size() : NAMED)
                .map(GraphId::new)
                .map(session::attach)
                .map(graph -> forget ? graph.cancel("akkord.local.resume is forget") : graph.status())
                .map(CompletionStage::toCompletableFuture)
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenRun(() -> {
                    List<GraphStatus> open = answers.stream()
                            .map(CompletableFuture::join)
                            .filter(status -> forget || !status.state().isFinal())
                            .toList();
                    if (!open.isEmpty()) {
                        Notice.give(forget ? forgotten(open) : waiting(open, ids.size() - answers.size()));
                    }
                });
    }

    private static String forgotten(List<GraphStatus> graphs) {
        return "cancelled the unfinished work of earlier programs: " + named(graphs, 0);
    }

    private String waiting(List<GraphStatus> graphs, int more) {
        return "earlier programs left unfinished work in " + directory + ": " + named(graphs, more)
                + ". A stream resumes when you start it again. A graph resumes when you submit it again under its name"
                + " or call attach(name).await(), and attach(name).cancel(reason) discards it."
                + " Set akkord.local.resume=on to resume everything, or akkord.local.resume=forget to"
                + " discard everything";
    }

    private static String named(List<GraphStatus> graphs, int more) {
        int unnamed = graphs.size() - Math.min(NAMED, graphs.size()) + more;
        return graphs.stream()
                        .limit(NAMED)
                        .map(graph -> StandingGraphs.streamOf(graph.id().value())
                                .map(stream -> "stream " + stream)
                                .orElse(graph.id() + " (" + graph.recorded() + " of " + graph.tasks()
                                        + " tasks are recorded)"))
                        .collect(Collectors.joining(", "))
                + (unnamed > 0 ? " and " + unnamed + " more" : "");
    }
}
