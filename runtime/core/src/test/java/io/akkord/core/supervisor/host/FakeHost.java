package io.akkord.core.supervisor.host;

import io.akkord.api.GraphId;
import io.akkord.core.access.AdmissionPolicy;
import io.akkord.core.await.Given;
import io.akkord.core.link.LinkCodecs;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.liveness.WorkerRotation;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.space.FreeSpace;
import io.akkord.core.space.SpaceLevel;
import io.akkord.core.supervisor.SchedulerSettings;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Hosts a supervisor  whose workers never answer. Its time, its journal and its disk are in the hands of the test. */
final class FakeHost implements SupervisorHost, SupervisorMailbox.Owner, Timers, WorkerAccess, GraphFiles, FreeSpace {
    private record Due(long millis, Runnable action) {}

    final List<GraphEvent> journal;
    final List<CatalogueCommand> toldCatalogue = new ArrayList<>();
    Roster roster = Roster.EMPTY;
    SpaceLevel disk = SpaceLevel.AMPLE;
    StoreAnswer<Map<Integer, byte[]>> readAnswer = new StoreAnswer.Done<>(Map.of());
    Duration commitTime = Duration.ZERO;
    Duration cleanupTime = Duration.ZERO;
    boolean hasStopped;
    AdmissionPolicy admission = AdmissionPolicy.OPEN;
    Map<String, Integer> queuedGraphs = Map.of();

    private final SupervisorSettings settings = SupervisorSettings.usual("here", SchedulerSettings.USUAL);
    private final SupervisorMailbox mailbox = new SupervisorMailbox(this, this);
    private final List<Due> timers = new ArrayList<>();
    private long millis;

    FakeHost(List<GraphEvent> history) {
        journal = new ArrayList<>(history);
        GraphState state = new GraphState();
        history.forEach(state::apply);
        mailbox.start(new Supervisor(new GraphId("graph"), state, this));
        pass(Duration.ZERO);
    }

    /** Returns a list that receives the replies. */
    <R> List<R> ask(Function<Recipient<R>, GraphCommand> request) {
        List<R> replies = new ArrayList<>();
        mailbox.tell(request.apply(replies::add));
        pass(Duration.ZERO);
        return replies;
    }

    void pass(Duration time) {
        long end = millis + time.toMillis();
        while (!timers.isEmpty() && timers.get(0).millis() <= end) {
            Due next = timers.remove(0);
            millis = next.millis();
            next.action().run();
        }
        millis = end;
    }

    @Override
    public Timer after(Duration delay, Runnable action) {
        Due due = new Due(millis + delay.toMillis(), action);
        timers.add(due);
        timers.sort(Comparator.comparingLong(Due::millis));
        return () -> timers.remove(due);
    }

    @Override
    public void execute(Runnable action) {
        after(Duration.ZERO, action);
    }

    @Override
    public long wallMillis() {
        return millis;
    }

    @Override
    public long nanos() {
        return millis * 1_000_000;
    }

    @Override
    public void commit(List<GraphEvent> events, Runnable confirmed) {
        after(commitTime, () -> {
            if (!hasStopped) {
                journal.addAll(events);
                confirmed.run();
            }
        });
    }

    @Override
    public boolean intercepts(GraphCommand command) {
        return false;
    }

    @Override
    public void stopped(List<GraphCommand> unhandled) {
        hasStopped = true;
    }

    @Override
    public Recipient<CatalogueCommand> catalogue() {
        return command -> {
            toldCatalogue.add(command);
            if (command instanceof CatalogueCommand.EnterGraph enter) {
                enter.replyTo().tell(new CatalogueReply.Entered(enter.graph()));
            }
        };
    }

    @Override
    public GraphHistory history() {
        return (tasks, events, answer) -> answer.accept(readAnswer);
    }

    @Override
    public void clear(Clearing clearing, Consumer<StoreAnswer<Long>> answer) {
        answer.accept(new StoreAnswer.Done<>(clearing.token()));
    }

    @Override
    public Optional<StoreAnswer<GraphId>> setAside(Consumer<StoreAnswer<GraphId>> later) {
        after(cleanupTime, () -> later.accept(new StoreAnswer.Done<>(new GraphId("graph"))));
        return Optional.empty();
    }

    @Override
    public boolean isAtLeast(SpaceLevel forbidding) {
        return disk.compareTo(forbidding) >= 0;
    }

    @Override
    public String refusal() {
        return "no room";
    }

    @Override
    public String pause() {
        return "paused for space";
    }

    @Override
    public FreeSpace space() {
        return this;
    }

    @Override
    public SupervisorSettings settings() {
        return settings;
    }

    @Override
    public GraphFiles files() {
        return this;
    }

    @Override
    public SupervisorMailbox self() {
        return mailbox;
    }

    @Override
    public WorkerAccess workers() {
        return this;
    }

    @Override
    public Timers timers() {
        return mailbox;
    }

    @Override
    public Roster roster() {
        return roster;
    }

    @Override
    public AdmissionPolicy admission() {
        return admission;
    }

    @Override
    public Map<String, Integer> queuedGraphs() {
        return queuedGraphs;
    }

    @Override
    public ClusterLoad loads() {
        return new ClusterLoad();
    }

    @Override
    public WorkerRotation rotation() {
        return new WorkerRotation();
    }

    @Override
    public boolean isKnownDead(String workerId) {
        return true;
    }

    @Override
    public LinkCodecs codecs() {
        return LinkCodecs.NONE;
    }

    @Override
    public WorkerAccess.Connection connect(WorkerInfo worker) {
        return new WorkerAccess.Connection(frame -> {}, true);
    }

    @Override
    public void onChange(GraphCommand command) {}

    @Override
    public void tell(GraphId other, GraphCommand command) {}

    @Override
    public void log(System.Logger.Level level, String message) {}

    @Override
    public void put(int number, Supplier<byte[]> value, Consumer<StoreAnswer<Given>> answer) {}

    @Override
    public void hold(
            int number,
            GraphId owner,
            ClientReply.ResultStored result,
            Consumer<StoreAnswer<Optional<Given>>> answer) {}

    @Override
    public void release(int number) {}

    @Override
    public void isLostWork(int number, int digest, long branch, Consumer<StoreAnswer<Boolean>> answer) {
        answer.accept(new StoreAnswer.Done<>(false));
    }
}
