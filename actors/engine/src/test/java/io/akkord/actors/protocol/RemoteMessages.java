package io.akkord.actors.protocol;

import akka.actor.typed.ActorRef;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Schedule;
import io.akkord.api.Sharing;
import io.akkord.api.TaskStatus;
import io.akkord.core.access.Pass;
import io.akkord.core.access.Quota;
import io.akkord.core.allocation.Allocation;
import io.akkord.core.allocation.Entitlement;
import io.akkord.core.allocation.Holding;
import io.akkord.core.allocation.SlotClaim;
import io.akkord.core.allocation.SlotGrant;
import io.akkord.core.allocation.SlotShape;
import io.akkord.core.allocation.SlotUsage;
import io.akkord.core.allocation.Want;
import io.akkord.core.coordination.Answer;
import io.akkord.core.coordination.Ask;
import io.akkord.core.coordination.Reply;
import io.akkord.core.coordination.Request;
import io.akkord.core.explain.Explanation;
import io.akkord.core.liveness.StuckBody;
import io.akkord.core.liveness.WorkerDeath;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.Footprint;
import io.akkord.core.load.GraphOrdering;
import io.akkord.core.load.Load;
import io.akkord.core.load.LoadReport;
import io.akkord.core.message.Failure;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.CodePart;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LeaseReply;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.SealedTypes;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.quota.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * One sample of every message that may travel between nodes. Sets and maps in them have one entry: more would stand in another
 * order in each JVM.
 */
public final class RemoteMessages {

    /** The sealed interfaces of the protocol. */
    public static final List<Class<?>> PROTOCOLS = List.of(
            GraphCommand.class,
            ClientReply.class,
            WorkerCommand.class,
            DirectoryCommand.class,
            LeaseReply.class,
            RemovalCommand.class,
            MeasurementCommand.class,
            CatalogueCommand.class,
            CatalogueReply.class,
            GatewayCommand.class,
            AdminCommand.class,
            AdminReply.class);

    private RemoteMessages() {}

    /** The permitted records of a sealed interface. */
    public static List<Class<?>> records(Class<?> protocol) {
        return SealedTypes.records(protocol);
    }

    public static GraphStatus status() {
        return new GraphStatus(
                new GraphId("g-1"), GraphStatus.State.FAILED, 9, 8, 7, 6, 5, 4, 3L, 2, Optional.of("task x failed"));
    }

    public static WorkerInfo worker(String id) {
        return new WorkerInfo(
                id,
                77,
                5,
                "host:1",
                Set.of("gpu"),
                4,
                Map.of("gpu", 2),
                1L << 33,
                "akka://akkord@host:1/system/akkord-worker",
                "host",
                1234);
    }

    private static byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        for (int i = 0; i < count; i++) {
            bytes[i] = (byte) (i * 7);
        }
        return bytes;
    }

    /** Samples of all protocols; {@code refs} gives the references that they carry. */
    public static List<Object> samples(Function<String, ActorRef<?>> refs) {
        List<Object> all = new ArrayList<>();
        all.addAll(graphCommands(recipient(refs, "client"), recipient(refs, "catalogue")));
        all.addAll(clientReplies());
        all.addAll(workerCommands(refs));
        all.addAll(directoryCommands(recipient(refs, "lease"), recipient(refs, "client")));
        all.addAll(List.of(
                new LeaseReply.Registered("host:1", Long.MAX_VALUE),
                new LeaseReply.Alive("host:1", 77, -5, 3_000_000_000L),
                new LeaseReply.Leave("host:1"),
                new LeaseReply.Expired("host:1")));
        all.add(new RemovalCommand.Missed("host:1", List.of("host:2#-7")));
        all.addAll(catalogueCommands(recipient(refs, "supervisor")));
        all.addAll(List.of(
                new CatalogueReply.Entered("g-1"),
                new CatalogueReply.Unusable("damaged at event 2"),
                new CatalogueReply.Listing(List.of("a", "b"), List.of("c"))));
        all.add(new GatewayCommand.ListAll(recipient(refs, "client")));
        all.add(new GatewayCommand.DeleteGraph("report", recipient(refs, "client")));
        all.add(new GatewayCommand.PruneHistory("order:7", recipient(refs, "client")));
        all.add(new GatewayCommand.Coordinate(request(), recipient(refs, "client")));
        all.add(new CatalogueCommand.ToArbiter(request(), recipient(refs, "client")));
        all.add(new GatewayCommand.ListIds("report-", true, "report-7", recipient(refs, "client")));
        all.add(new GatewayCommand.UseOutbox("order-7", true, false, recipient(refs, "client")));
        all.add(new GatewayCommand.FindStart("order-7", recipient(refs, "client")));
        all.add(new GatewayCommand.ReadOutbox(9, 1, recipient(refs, "client")));
        all.add(new GatewayCommand.OfferCode(List.of("ab", "cd"), recipient(refs, "client")));
        all.add(new GatewayCommand.StoreCode(new CodePart("ab", -7, 2, true, bytes(9)), recipient(refs, "client")));
        all.add(new GatewayCommand.ConnectBack("akka://outside@127.0.0.1:1", "127.0.0.1", 1));
        all.add(new GatewayCommand.AskToLeave("host:1", recipient(refs, "client")));
        graphCommands(recipient(refs, "client"), recipient(refs, "catalogue"))
                .forEach(command -> all.add(new GatewayCommand.ToGraph("g-1", command)));
        all.addAll(ofRights(refs));
        all.addAll(AdminMessages.samples(ref(refs, "operator")));
        return all;
    }

    private static List<Object> ofRights(Function<String, ActorRef<?>> refs) {
        Pass pass = new Pass(Pass.Kind.TOKEN, "ada", "ada:00ff");
        Usage usage = new Usage("g-1", "ada", 1L << 33, false);
        return List.of(
                new GatewayCommand.Signed(
                        pass,
                        new GatewayCommand.ToGraph(
                                "g-1", new GraphCommand.SubmitPart(0, 1, bytes(9), recipient(refs, "client")))),
                new AdminCommand.Signed(pass, new AdminCommand.GetNodes(ref(refs, "operator"))),
                new AdminReply.Refused("ada may not"),
                new CatalogueCommand.AdmitGraph(
                        "g-1", "ada", new Quota(8, 20, 1L << 33), recipient(refs, "supervisor")),
                new CatalogueCommand.ReportUsage(usage),
                new CatalogueReply.Admission(Optional.of("too many")),
                new CatalogueCommand.ClaimSlots(claim(), recipient(refs, "supervisor")),
                new CatalogueCommand.QueueGraph(claim(), 9),
                new CatalogueCommand.ReleaseSlots("g-1"),
                new CatalogueReply.Allocated(new Allocation(
                        3, 2, true, List.of(new SlotGrant(5, -7, shape())), "waits for a slot", true, false)));
    }

    @SuppressWarnings("unchecked")
    private static <T> ActorRef<T> ref(Function<String, ActorRef<?>> refs, String name) {
        return (ActorRef<T>) refs.apply(name);
    }

    /** What supervisors understand. */
    public static List<GraphCommand> graphCommands(
            Recipient<ClientReply> client, Recipient<CatalogueCommand> catalogue) {
        return List.of(
                new GraphCommand.WorkerFrame("w-1", 1, 77, 3, true, bytes(99), 2),
                new GraphCommand.SubmitPart(0, 1, bytes(300), client),
                new GraphCommand.SubmitGraph(
                        2,
                        -3L,
                        GraphOptions.DEFAULT.withId("mine").withSeed(4).withFailFast(),
                        true,
                        Long.MIN_VALUE,
                        bytes(100),
                        client),
                new GraphCommand.ExtendGraph(4, 1, Long.MIN_VALUE, bytes(1), client),
                new GraphCommand.SealGraph(5, client),
                new GraphCommand.ResolveDivergence(-7, GraphHandle.Resolution.SAME_CALL, "ada@büro", client),
                new GraphCommand.RequestCancel("zu spät", client),
                new GraphCommand.RetryGraph(3, "ada@büro", client),
                new GraphCommand.ReplaceCode("9f86d081", "ada@büro", client),
                new GraphCommand.PauseGraph("ada", "outage", client),
                new GraphCommand.UnpauseGraph("ada", client),
                new GraphCommand.ReassignGraph(Sharing.NONE.withPool("reports").withWeight(2), "ada", client),
                new GraphCommand.SubmitGraph(
                        2,
                        5,
                        GraphOptions.DEFAULT.withPool("reports").withPriority(-3),
                        false,
                        0,
                        bytes(9),
                        client,
                        Optional.of("reports")),
                new GraphCommand.RetryNow("ada", client),
                new GraphCommand.SignalWithStart(
                        7, "item", List.of("java.lang.String"), new byte[] {1}, new byte[] {2}, true, client),
                new GraphCommand.AcceptCode(7, Map.of("0a1b2c3d", "Shop.java:12"), "ada", client),
                new GraphCommand.DeclareLost(7, "ada", client),
                new GraphCommand.GetPending(client),
                new GraphCommand.NameTasks(new int[] {7}, List.of("charge"), client),
                new GraphCommand.GetExposed("state", client),
                new GraphCommand.ResetWorkflow(-7, "charge#2", "ada", client),
                new GraphCommand.PreviewReset("charge", client),
                new GraphCommand.CancelGraph("no \"more\" of it: ünï", client),
                new GraphCommand.GetStatus(client),
                new GraphCommand.GetListing(client),
                new GraphCommand.DescribeGraph(client),
                new GraphCommand.GetProgram(client),
                new GraphCommand.GetOutputs(7, client),
                new GraphCommand.WatchGraph(client),
                new GraphCommand.GetResult("key", client),
                new GraphCommand.CancelTask("blur#7", client),
                new GraphCommand.RetryTask("blur#7", client),
                new GraphCommand.SignalPart(-5, 1, new byte[] {1, 2}, client),
                new GraphCommand.SendSignal(
                        -5, "approved", List.of("java.lang.Boolean"), 3, 77, new byte[] {3}, client),
                new GraphCommand.SendSignal(5, "paid", List.of(), 1, 77, new byte[] {3}, client, Optional.of(0L)),
                new GraphCommand.SubmitGraph(
                        1,
                        5,
                        GraphOptions.DEFAULT,
                        false,
                        7,
                        bytes(9),
                        client,
                        Optional.empty(),
                        Optional.of(Long.MIN_VALUE)),
                new GraphCommand.SetSchedule(
                        "0 3 * * *", "Europe/Berlin", Schedule.Overlap.SKIP, 60_000, new byte[] {6, 0}, client),
                new GraphCommand.TriggerRun(7, "ada", client),
                new GraphCommand.BackfillRuns(7, 1_000, 2_000, "ada", client),
                new GraphCommand.GetStored("model", client),
                new GraphCommand.GetTask("blur#7", client),
                new GraphCommand.GetTasks(3, client),
                new GraphCommand.ExplainTask("blur#7", client),
                new GraphCommand.WakeGraph(catalogue),
                new GraphCommand.PruneGraph(catalogue));
    }

    private static Explanation explanation() {
        Explanation.Candidate candidate =
                new Explanation.Candidate("w-1", "host:1", 2, 3, true, true, -7, List.of("lacks role gpu"));
        Explanation.Attempt attempt = new Explanation.Attempt(
                1,
                Explanation.Reason.LOST,
                "w-1",
                "host:1",
                12,
                Long.MAX_VALUE,
                -7,
                Integer.MAX_VALUE,
                List.of(candidate),
                40,
                "w-2",
                Explanation.End.WORKER_LOST,
                14,
                15,
                2,
                true,
                "lost");
        return new Explanation(
                7,
                "blur#7",
                "Image.blur",
                Explanation.State.RECORDED,
                "",
                "LOCALITY",
                "role gpu",
                List.of(attempt),
                1,
                List.of(new Explanation.Input(3, "load#3", "w-2", 5, 6, Explanation.State.DISPATCHED)),
                1,
                new Explanation.Times(1, 2, 3, 4, 5, 6, 7, 8, 9),
                List.of(new Explanation.Link(7, "blur#7", "w-1", 1, 2, Explanation.Cause.SLOT, 3)),
                9,
                List.of("clocks differ"));
    }

    private static List<ClientReply> clientReplies() {
        Failure cause = Failure.of("java.io.IOException", "disk");
        return List.of(
                new ClientReply.PartTaken(Integer.MAX_VALUE),
                new ClientReply.Accepted(status()),
                new ClientReply.Refused("the id is taken"),
                new ClientReply.Status(status()),
                new ClientReply.Outputs(3, List.of("a", "b")),
                new ClientReply.ResultStored(7, -9),
                new ClientReply.Deleted(),
                new ClientReply.ResultCancelled("task a was cancelled"),
                new ClientReply.TaskStates(List.of(
                        new TaskStatus("a", TaskStatus.State.RUNNING, Optional.of("host:1")),
                        new TaskStatus("b", TaskStatus.State.WAITING, Optional.empty()))),
                new ClientReply.Coordinated(
                        new Reply(7, 3, -5, List.of(new Answer(2, Answer.Outcome.DONE, 9, new byte[] {1})))),
                new ClientReply.GraphIds(List.of("a", "b")),
                new ClientReply.OutboxPlace("akkord", "shop 17"),
                new ClientReply.StartPending(true, false),
                new ClientReply.OutboxPart(8, new byte[] {1, 2}, true),
                new ClientReply.ResultInline(bytes(99)),
                new ClientReply.ResultAt("host", 4711, "g-1", 12),
                new ClientReply.ResultFailed(
                        "key",
                        "host:1",
                        3,
                        List.of("a", "b"),
                        new Failure("java.lang.Error", "", List.of("A|m|A.java|1"), List.of(cause))),
                new ClientReply.ResultMissing("it was released"),
                new ClientReply.Explained(explanation()),
                new ClientReply.Damaged("at event 3"),
                new ClientReply.CodeWanted(List.of("ab")),
                new ClientReply.NodeLeaves("host:1"),
                new ClientReply.NodeUnknown(List.of("host:1", "host:2")),
                new ClientReply.Graphs(List.of(status(), status())));
    }

    private static List<WorkerCommand> workerCommands(Function<String, ActorRef<?>> refs) {
        return List.of(
                new WorkerCommand.SupervisorFrame("g-1", 2, 77, recipient(refs, "supervisor"), 1, false, bytes(99), 5),
                new WorkerCommand.PeerFrame("w-2", 6, 5, recipient(refs, "peer"), 1, true, bytes(99), 5));
    }

    private static List<DirectoryCommand> directoryCommands(
            Recipient<LeaseReply> lease, Recipient<ClientReply> client) {
        return List.of(
                new DirectoryCommand.Register(worker("w-1"), 5, lease),
                new DirectoryCommand.Heartbeat("w-1", 77, -5, lease),
                new DirectoryCommand.Announce("w-1", 7),
                new DirectoryCommand.Occupied(
                        "w-1",
                        7,
                        new LoadReport(
                                Load.NONE.plus(new Footprint(true, Map.of("gpu", 2)), 3), 1, GraphOrdering.FIFO)),
                new DirectoryCommand.Stuck(
                        "w-1",
                        7,
                        List.of(new StuckBody(
                                "host:1", "g-1", 3, 1, true, 1_767_225_600_123L, List.of("A.b(A.java:7)")))),
                new DirectoryCommand.AskToLeave("host:1", client),
                new DirectoryCommand.Leave("w-1"),
                new DirectoryCommand.FoundDead(List.of(new WorkerDeath(
                        "w-0", "killed", 3, 1_767_225_600_123L, List.of("g-1", "g-2"), new int[] {3, 0}, new int[] {1, 2
                        }))));
    }

    private static List<CatalogueCommand> catalogueCommands(Recipient<CatalogueReply> supervisor) {
        return List.of(
                new CatalogueCommand.EnterGraph("g-1", supervisor),
                new CatalogueCommand.LeaveGraph("g-1", "COMPLETED", 1, supervisor),
                new CatalogueCommand.GraphAwake("g-1"),
                new CatalogueCommand.GraphAsleep("g-1"),
                new CatalogueCommand.WakeLater("g-1", 1_767_225_600_000L),
                new CatalogueCommand.GraphGone("g-1"),
                new CatalogueCommand.GraphStays("g-1"),
                new CatalogueCommand.ListGraphs(supervisor));
    }

    private static Request request() {
        return new Request(
                "w-1", 7, 3, -5, List.of(new Request.Entry(2, Request.Phase.WAITING, Optional.of(Ask.lock("x")))));
    }

    private static <T> Recipient<T> recipient(Function<String, ActorRef<?>> refs, String name) {
        return ActorRecipient.of(ref(refs, name));
    }

    private static SlotShape shape() {
        return new SlotShape(
                new Footprint(false, Map.of("gpu", 2)), Optional.of("licensed"), SlotShape.ANY, Set.of(11L));
    }

    public static SlotClaim claim() {
        return new SlotClaim(
                "g-1",
                new Entitlement("ada", 4, "reports", -1, true, 3, 1_700_000_000_000L),
                new SlotUsage(
                        List.of(Holding.of(-7, shape().footprint(), 500)),
                        1,
                        List.of(new Want(shape(), 12, 40, 4_000, 2)),
                        false,
                        true,
                        8,
                        48_000),
                true,
                3,
                4);
    }
}
