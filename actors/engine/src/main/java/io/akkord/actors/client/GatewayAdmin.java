package io.akkord.actors.client;

import io.akkord.actors.operator.LiveTasks;
import io.akkord.actors.operator.OperatorRequests;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.api.AkkordException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.access.Pass;
import io.akkord.core.access.Right;
import io.akkord.core.admin.GraphPage;
import io.akkord.core.admin.GraphQuery;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.NodeReport;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.client.GraphRequests;
import io.akkord.execution.client.GraphSearch;
import io.akkord.execution.client.ResultFetcher;
import io.akkord.execution.transfer.Intake;
import io.akkord.execution.transfer.TransferClient;
import io.akkord.execution.transfer.TransferException;
import io.akkord.persistence.outbox.OutboxRow;
import io.akkord.persistence.store.IndexUnusableException;
import io.akkord.persistence.store.JournalStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Asks what concerns the cluster at a coordinator's endpoint, and what concerns a graph through the gateways. */
final class GatewayAdmin implements ClusterAdmin {

    /** So many supervisors are asked, and perhaps started, at a time. */
    private static final int AT_A_TIME = 32;

    private final ActorGatewayClient gateway;
    private final TransferClient transfer;
    private final AdminChannel channel;

    GatewayAdmin(ActorGatewayClient gateway, TransferClient transfer) {
        this.gateway = gateway;
        this.transfer = transfer;
        this.channel = new AdminChannel(gateway);
    }

    @Override
    public LiveTasks tasks() {
        return new LiveTasks(channel);
    }

    @Override
    public OperatorRequests requests() {
        return new OperatorRequests(channel);
    }

    @Override
    public List<NodeReport> nodes() {
        return channel.ask(AdminReply.Nodes.class, AdminCommand.GetNodes::new).nodes();
    }

    @Override
    public AdminReply.Workload workload(Duration target) {
        return channel.ask(
                AdminReply.Workload.class, replyTo -> new AdminCommand.GetWorkload(target.toMillis(), true, replyTo));
    }

    @Override
    public List<GraphSummary> describe(List<GraphStatus> graphs) {

        List<GraphSummary> all = new ArrayList<>();
        for (int from = 0; from < graphs.size(); from += AT_A_TIME) {
            graphs.subList(from, Math.min(graphs.size(), from + AT_A_TIME)).stream()
                    .map(this::describe)
                    .toList()
                    .forEach(asked -> Results.await(asked).ifPresent(all::add));
        }
        return all;
    }

    private CompletionStage<Optional<GraphSummary>> describe(GraphStatus graph) {
        return graph.state() == GraphStatus.State.NOT_ANSWERING
                ? CompletableFuture.completedStage(Optional.of(GraphSummary.of(graph)))
                : summary(graph.id());
    }

    @Override
    public GraphPage search(GraphQuery query, String cursor, int limit) {
        return channel.ask(AdminReply.Found.class, asker -> new AdminCommand.SearchGraphs(query, cursor, limit, asker))
                .page()
                .orElseThrow(() -> new IndexUnusableException(
                        "the cluster has no usable index of graphs; check the log of its coordinators", null));
    }

    @Override
    public Right identify(Pass pass) {

        return channel.ask(
                        AdminReply.Identified.class,
                        asker -> new AdminCommand.Signed(pass, new AdminCommand.Identify(asker)))
                .right();
    }

    @Override
    public List<String> streams() {
        return ids("stream.", true).stream()
                .flatMap(id -> StandingGraphs.streamOf(id.value()).stream())
                .distinct()
                .toList();
    }

    @Override
    public List<String> stateFiles(String stream) {
        List<String> all = new ArrayList<>();
        for (boolean more = true; more; ) {
            String behind = all.isEmpty() ? "" : all.getLast();
            more = all.addAll(channel.ask(
                            AdminReply.StateFileNames.class,
                            asker -> new AdminCommand.ListStateFiles(stream, behind, asker))
                    .files());
        }
        return all;
    }

    @Override
    public Optional<byte[]> stateFilePart(String file, long offset) {
        return channel.ask(AdminReply.StateBytes.class, asker -> new AdminCommand.ReadStateFile(file, offset, asker))
                .bytes();
    }

    @Override
    public Optional<byte[]> codePart(String hash, long offset) {
        return channel.ask(AdminReply.StateBytes.class, asker -> new AdminCommand.ReadCode(hash, offset, asker))
                .bytes();
    }

    @Override
    public List<GraphId> ids(boolean ended) {
        return ids("", ended);
    }

    private List<GraphId> ids(String prefix, boolean ended) {
        List<GraphId> all = new ArrayList<>();
        List<String> page = List.of("");
        while (!page.isEmpty()) {
            page = Results.await(GraphSearch.ids(gateway, prefix, ended, page.getLast()));
            page.forEach(id -> all.add(new GraphId(id)));
        }
        return all;
    }

    @Override
    public Optional<GraphSummary> describe(GraphId graph) {
        return Results.await(summary(graph));
    }

    private CompletionStage<Optional<GraphSummary>> summary(GraphId graph) {
        return gateway.ask(graph.value(), GraphCommand.DescribeGraph::new).thenApply(reply -> {
            return switch (reply) {
                case ClientReply.Described described ->
                    Optional.of(described.summary())
                            .filter(summary -> summary.status().epoch() > 0);
                case ClientReply.Damaged damaged -> Optional.of(GraphSummary.of(damaged.asStatus(graph)));
                case ClientReply.Program _,
                        ClientReply.Listed _,
                        ClientReply.Outputs _,
                        ClientReply.Explained _,
                        ClientReply.TaskStates _,
                        ClientReply.Pending _,
                        ClientReply.TaskKeys _,
                        ClientReply.PartTaken _,
                        ClientReply.Accepted _,
                        ClientReply.Refused _,
                        ClientReply.Status _,
                        ClientReply.Deleted _,
                        ClientReply.OfResult _,
                        ClientReply.OfCluster _,
                        ClientReply.OfOutbox _ -> throw ResultFetcher.exception(reply);
            };
        });
    }

    /** See {@link ClusterSession#askToLeave}. */
    static CompletionStage<Optional<List<String>>> askToLeave(ActorGatewayClient gateway, String node) {
        return gateway.askGateway(client -> new GatewayCommand.AskToLeave(node, client), Duration.ofSeconds(5))
                .thenApply(reply -> {
                    return switch (reply) {
                        case ClientReply.NodeUnknown(var nodes) -> Optional.of(nodes);
                        case ClientReply.NodeLeaves _ -> Optional.empty();
                        case ClientReply.CodeWanted _,
                                ClientReply.Graphs _,
                                ClientReply.GraphIds _,
                                ClientReply.Coordinated _,
                                ClientReply.PartTaken _,
                                ClientReply.Accepted _,
                                ClientReply.Refused _,
                                ClientReply.Status _,
                                ClientReply.Deleted _,
                                ClientReply.Damaged _,
                                ClientReply.OfResult _,
                                ClientReply.Report _,
                                ClientReply.OfOutbox _ ->
                            throw reply instanceof ClientReply.Refused refused
                                    ? new AkkordException(refused.message())
                                    : ResultFetcher.exception(reply);
                    };
                });
    }

    @Override
    public JournalStore journal() {
        return new RemoteJournal(channel);
    }

    @Override
    public AdminReply.Measurements measurements(long file, long offset) {
        return channel.ask(
                AdminReply.Measurements.class, replyTo -> new AdminCommand.ReadMeasurements(file, offset, replyTo));
    }

    @Override
    public Optional<byte[]> storedResult(GraphId graph, int task) {
        return storedResult(graph, task, Intake::bytes);
    }

    @Override
    public <T> Optional<T> storedResult(GraphId graph, int task, Intake<T> intake) {
        AdminReply.ResultsAt server = channel.ask(AdminReply.ResultsAt.class, AdminCommand.LocateResults::new);
        try {
            return Optional.of(
                    Results.await(transfer.fetch(server.host(), server.port(), graph.value(), task, intake)));
        } catch (TransferException e) {
            // Damage to a large result shows only once it has been sent.
            if (e.reason() != TransferException.Reason.MISSING && e.reason() != TransferException.Reason.DAMAGED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    @Override
    public void prune(GraphId graph, boolean keepsName) {
        if (!keepsName) {
            GraphRequests.deleteEnded(gateway, graph);
            return;
        }
        ClientReply reply = Results.await(gateway.askGateway(
                client -> new GatewayCommand.PruneHistory(graph.value(), client), Duration.ofSeconds(3)));
        if (!(reply instanceof ClientReply.Deleted)) {
            throw ResultFetcher.exception(reply);
        }
    }

    @Override
    public Optional<OutboxRow> outboxRowBelow(long id) {

        List<byte[]> parts = new ArrayList<>();
        while (true) {
            int next = parts.size();
            ClientReply reply = Results.await(gateway.askGateway(
                    client -> new GatewayCommand.ReadOutbox(id, next, client), Duration.ofSeconds(10)));
            if (!(reply instanceof ClientReply.OutboxPart part)) {
                throw ResultFetcher.exception(reply);
            }
            if (part.id() == 0) {
                return Optional.empty();
            }
            parts.add(part.bytes());
            if (part.last()) {
                // The parts do not fit together if the row was delivered or refused meanwhile.
                return OutboxRow.decode(SegmentCodec.join(parts)).or(() -> outboxRowBelow(id));
            }
        }
    }
}
