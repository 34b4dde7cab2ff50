package io.akkord.core.catalogue;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.name.UserNames;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Serves the requests with which clients list, prune and delete graphs at a gateway. If the catalogue or the graph does not answer, the
 * client gets no answer either, and asks again. Any thread may call it.
 */
public final class CatalogueRequests {
    private static final int ENDED_GRAPHS_LISTED = 20;
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration CATALOGUE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PRUNING_TIMEOUT = Duration.ofSeconds(30);

    /** Sends questions that have an address of their own for the reply. */
    public interface Asker {
        /** Runs the callback once, on any thread, with the first reply or with nothing after the timeout. */
        <R> void ask(Consumer<Recipient<R>> question, Duration timeout, Consumer<Optional<R>> then);
    }

    private final Recipient<CatalogueCommand> catalogue;
    private final BiConsumer<String, GraphCommand> supervisors;
    private final Asker asker;

    public CatalogueRequests(
            Recipient<CatalogueCommand> catalogue, BiConsumer<String, GraphCommand> supervisors, Asker asker) {
        this.catalogue = catalogue;
        this.supervisors = supervisors;
        this.asker = asker;
    }

    /** @param freeName deletes the record of a name, and runs the callback if it has succeeded */
    public void delete(GatewayCommand.DeleteGraph delete, BiConsumer<GraphId, Runnable> freeName) {
        Runnable confirm = () -> delete.replyTo().tell(new ClientReply.Deleted());
        deleteHistory(delete.graph(), delete.replyTo(), () -> {
            GraphId graph = new GraphId(delete.graph());
            if (UserNames.mayBe(graph)) {
                freeName.accept(graph, confirm);
            } else {
                confirm.run();
            }
        });
    }

    public void prune(GatewayCommand.PruneHistory prune) {
        deleteHistory(prune.graph(), prune.replyTo(), () -> prune.replyTo().tell(new ClientReply.Deleted()));
    }

    private void deleteHistory(String graph, Recipient<ClientReply> client, Runnable then) {
        asker.<CatalogueCommand>ask(
                replyTo -> supervisors.accept(graph, new GraphCommand.PruneGraph(replyTo)), PRUNING_TIMEOUT, answer -> {
                    if (answer.orElse(null) instanceof CatalogueCommand.GraphGone gone) {
                        catalogue.tell(gone);
                        then.run();
                    } else if (answer.isPresent()) {
                        client.tell(new ClientReply.Refused("graph " + graph
                                + " cannot be deleted: it has been restarted, has no journal, or its disk is"
                                + " full; see: akkord status " + graph));
                    }
                });
    }

    public void listIds(GatewayCommand.ListIds list) {
        askCatalogue(list.replyTo(), all -> list.replyTo().tell(IdPage.of(all, list)));
    }

    /** Replies with the status of every open graph and of those that ended last. */
    public void listAll(Recipient<ClientReply> client) {
        askCatalogue(client, all -> {
            List<String> graphs = new ArrayList<>(all.open());
            int ended = all.closed().size();
            graphs.addAll(all.closed().subList(Math.max(0, ended - ENDED_GRAPHS_LISTED), ended));
            StatusList list = new StatusList(graphs.size(), client);
            list.replyIfComplete();
            for (String graph : graphs) {
                asker.<ClientReply>ask(
                        replyTo -> supervisors.accept(graph, new GraphCommand.GetStatus(replyTo)),
                        STATUS_TIMEOUT,
                        reply -> list.add(graph, reply));
            }
        });
    }

    private void askCatalogue(Recipient<ClientReply> client, Consumer<CatalogueReply.Listing> then) {
        asker.<CatalogueReply>ask(
                replyTo -> catalogue.tell(new CatalogueCommand.ListGraphs(replyTo)), CATALOGUE_TIMEOUT, reply -> {
                    if (reply.isEmpty()) {
                        return;
                    }
                    switch (reply.get()) {
                        case CatalogueReply.Listing all -> then.accept(all);
                        case CatalogueReply.Unusable(var message) -> client.tell(new ClientReply.Damaged(message));
                        case CatalogueReply.Entered _, CatalogueReply.Admission _, CatalogueReply.Allocated _ -> {}
                    }
                });
    }

    private static final class StatusList {
        private final Recipient<ClientReply> client;
        private final List<GraphStatus> statuses = new ArrayList<>();
        private int missing;

        StatusList(int graphs, Recipient<ClientReply> client) {
            this.missing = graphs;
            this.client = client;
        }

        synchronized void add(String graph, Optional<ClientReply> reply) {
            missing--;
            if (reply.isEmpty()) {
                statuses.add(GraphSummary.notAnswering(new GraphId(graph), STATUS_TIMEOUT)
                        .status());
            } else {
                switch (reply.get()) {
                    case ClientReply.Status(var status) -> statuses.add(status);
                    case ClientReply.Damaged damaged -> statuses.add(damaged.asStatus(new GraphId(graph)));
                    case ClientReply.PartTaken _,
                            ClientReply.Accepted _,
                            ClientReply.Refused _,
                            ClientReply.Deleted _,
                            ClientReply.OfResult _,
                            ClientReply.Report _,
                            ClientReply.OfCluster _,
                            ClientReply.OfOutbox _ -> {}
                }
            }
            replyIfComplete();
        }

        synchronized void replyIfComplete() {
            if (missing == 0) {
                client.tell(new ClientReply.Graphs(List.copyOf(statuses)));
            }
        }
    }
}
