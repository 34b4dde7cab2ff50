package io.akkord.core.worker;

import io.akkord.core.graph.TokenMarks;
import io.akkord.core.load.LoadByCoordinator;
import io.akkord.core.message.Failure;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.worker.dataflow.BodyMessages;
import io.akkord.core.worker.dataflow.EarlySubscriptions;
import io.akkord.core.worker.dataflow.InputFlow;
import io.akkord.core.worker.dataflow.InputSources;
import io.akkord.core.worker.dataflow.KeptReplicas;
import io.akkord.core.worker.dataflow.Subscriptions;
import io.akkord.core.worker.dataflow.UnreachableWorkers;
import io.akkord.core.worker.dataflow.WaitingBodies;
import io.akkord.core.worker.slots.Bundle;
import io.akkord.core.worker.slots.LoadSurvey;
import io.akkord.core.worker.slots.Slots;
import io.akkord.core.worker.slots.UnrecordedCompletions;
import io.akkord.core.worker.slots.WorkerSettings;
import io.akkord.core.worker.state.BodyWait;
import io.akkord.core.worker.state.ExecutionReports;
import io.akkord.core.worker.state.HolderStamp;
import io.akkord.core.worker.state.LocalTask;
import io.akkord.core.worker.state.Outcome;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerGraph;
import io.akkord.core.worker.state.WorkerPort;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The dataflow of one worker over all graphs. It owns pieces of graphs: it counts down the inputs of the tasks that were
 * dispatched to it, has slots {@link #take} what is ready, releases local dependents at once, and gives results to the workers
 * that subscribed. What arrives is told by the methods; effects go to the {@link WorkerPort}; {@link #flush} ends a burst of
 * arrivals and sends what gathered. Starts no thread, reads no clock. One caller at a time.
 */
public final class WorkerCore {

    private static final long REREAD_MILLIS = 1_000;

    private final WorkerPort port;
    private final TreeMap<String, WorkerGraph> graphs = new TreeMap<>();

    /** The graphs that may have something to send. A flush skips all others, of which there can be thousands. */
    private final TreeSet<String> withNews = new TreeSet<>();

    private final UnrecordedCompletions unrecorded;
    private final Slots slots;
    private final InputSources sources;
    private final InputFlow inputs;
    private final WaitingBodies waiting;
    private final KeptReplicas keeping;
    private final AttemptIntake attempts;
    private final BodyCompletion bodyEnds;
    private final Subscriptions subscriptions;
    private final EarlySubscriptions early = new EarlySubscriptions();
    private final ExecutionReports executionReports;
    private final UnreachableWorkers reachReports;
    private final ReturnedTasks givingBack;
    private final GraphTables tables;
    private final LoadSurvey survey;
    private final BiConsumer<TaskRow, Outcome> tellEnded = this::succeeded;

    public WorkerCore(WorkerSettings settings, WorkerPort port) {
        this.port = port;
        this.unrecorded = new UnrecordedCompletions(settings, port);
        this.slots = new Slots(settings, port, unrecorded);
        this.sources = new InputSources(port);
        this.inputs = new InputFlow(port, sources, slots::becomeReady);
        this.waiting = new WaitingBodies(port, inputs);
        this.keeping = new KeptReplicas(port, sources);
        this.attempts = new AttemptIntake(port, inputs, slots, unrecorded);
        this.subscriptions = new Subscriptions(port);
        this.bodyEnds = new BodyCompletion(port, inputs, subscriptions, slots, unrecorded);
        this.executionReports = new ExecutionReports(port);
        this.reachReports = new UnreachableWorkers(port, sources);
        this.survey = new LoadSurvey(settings, port, slots);
        this.givingBack = new ReturnedTasks(port, inputs);
        this.tables = new GraphTables(port, sources, givingBack, settings.stepThreads() > 0);
    }

    /** A message of a graph's supervisor. */
    public void received(String graphId, ToWorker message) {
        settle();
        WorkerGraph graph = graphs.get(graphId);
        switch (message) {
            case ToWorker.OpenGraph open -> open(graphId, open, 0, TokenMarks.NONE);
            case ToWorker.OpenBranch(var open, var branch, var marks) -> open(graphId, open, branch, marks);
            case ToWorker.DefineOperations _,
                    ToWorker.DefineOptions _,
                    ToWorker.DefineWorkers _,
                    ToWorker.Dispatch _,
                    ToWorker.MoveInputs _,
                    ToWorker.SupplyInputs _,
                    ToWorker.Release _,
                    ToWorker.Cancel _,
                    ToWorker.Retract _,
                    ToWorker.HandBack _,
                    ToWorker.KeepResults _,
                    ToWorker.MayLeave _,
                    ToWorker.RemainingWork _,
                    ToWorker.Recorded _,
                    ToWorker.CloseGraph _,
                    ToWorker.Answer _,
                    ToWorker.EarlierTries _,
                    ToWorker.Recall _,
                    ToWorker.DefineExchange _,
                    ToWorker.ForgetExchange _,
                    ToWorker.FetchInputs _,
                    ToWorker.Unwanted _,
                    ToWorker.Yield _,
                    ToWorker.ReportRetries _,
                    ToWorker.RecordedDigests _ -> {
                if (graph != null) {
                    graph.markDirty();
                    received(graph, message);
                }
            }
        }
    }

    private void received(WorkerGraph graph, ToWorker message) {
        switch (message) {
            case ToWorker.Dispatch dispatch -> attempts.dispatched(graph, dispatch);
            case ToWorker.Recorded(var tasks) -> bodyEnds.recorded(graph, tasks);
            case ToWorker.Release release -> inputs.release(graph, release);
            case ToWorker.MoveInputs moves -> sources.move(graph, moves.inputs(), moves.sources(), false);
            case ToWorker.FetchInputs fetch -> sources.move(graph, fetch.inputs(), fetch.sources(), true);
            case ToWorker.SupplyInputs(var tasks, var lengths, var values) ->
                inputs.supply(graph, tasks, lengths, values);
            case ToWorker.Answer answer -> waiting.answered(graph, answer);
            case ToWorker.Cancel(var tasks) -> attempts.cancelled(graph, tasks);
            case ToWorker.Unwanted(var task) ->
                Optional.ofNullable(graph.find(task)).map(local -> local.row).ifPresent(row -> row.isUnwanted = true);
            case ToWorker.Retract(var most) -> givingBack.retract(graph, most);
            case ToWorker.Yield request -> givingBack.yieldTasks(graph, request);
            case ToWorker.HandBack _ -> givingBack.handBack(graph);
            case ToWorker.Recall _ -> givingBack.recall(graph);
            case ToWorker.KeepResults wanted -> keeping.keep(graph, wanted);
            case ToWorker.MayLeave _ -> graph.mayLeave = true;
            case ToWorker.RemainingWork(var micros) -> {
                graph.ready.remainingMicros = micros;
                graph.readySteps.remainingMicros = micros;
            }
            case ToWorker.CloseGraph _ -> close(graph);
            case ToWorker.OpenGraph _,
                    ToWorker.DefineOperations _,
                    ToWorker.DefineOptions _,
                    ToWorker.DefineWorkers _,
                    ToWorker.EarlierTries _,
                    ToWorker.DefineExchange _,
                    ToWorker.ForgetExchange _,
                    ToWorker.ReportRetries _,
                    ToWorker.OpenBranch _,
                    ToWorker.RecordedDigests _ -> tables.received(graph, message);
        }
    }

    /** What is here of a graph; nothing if it is another one of that name, which was given up without a word. */
    private WorkerGraph graphOf(String graphId, boolean anew) {
        WorkerGraph graph = graphs.get(graphId);
        if (graph != null && anew) {
            early.keepFrom(graph, port.nanos());
            attempts.closed(graph);
            survey.forget(graph);
            port.dropGraph(graphId);
        }
        return graph == null || anew ? new WorkerGraph(graphId, withNews::add) : graph;
    }

    /** A worker gets another number when the graph's code is replaced. The message that said "anew" may have been lost. */
    private void open(String graphId, ToWorker.OpenGraph open, long branch, TokenMarks marks) {
        WorkerGraph known = graphs.get(graphId);
        boolean isAnother = known != null
                && (known.number != open.yourNumber() || known.life != open.life() || known.branch != branch);
        WorkerGraph graph = graphOf(graphId, open.anew() || isAnother);
        graph.branch = branch;
        graph.marks = marks;
        open(graph, open);
    }

    /** A new link to the supervisor: what the old one may have lost is said again. */
    private void open(WorkerGraph graph, ToWorker.OpenGraph open) {
        graphs.put(graph.id, graph);
        graph.number = open.yourNumber();
        graph.life = open.life();
        graph.submittedMillis = open.submittedMillis();
        graph.isHandedBack = false;
        graph.earlierTries.clear();
        graph.exchanges.clear();
        graph.ordering = open.ordering();
        graph.ready.weight = open.weight();
        graph.readySteps.weight = open.weight();
        // Addresses come again, and with them the inputs are asked for again: links to others may be new too.
        graph.workers.clear();
        graph.mayLeave = false;
        KeptReplicas.forgetAll(graph);
        graph.markDirty();
        givingBack.forgetEffects(graph);
        if (!open.anew()) {
            BodyMessages.sayAgain(port, graph);
            unrecorded.sayAgain(graph);
            port.toSupervisor(graph.id, InventoryReport.of(graph));
            waiting.callAgain(graph, true);
        }
        slots.permits().tellAgain(graph);
        survey.forget(graph);
        graph.toldExecuting = ExecutionReports.NOTHING;
        graph.toldStoreWait = "";
        graph.toldUnreachable = Set.of();
        early.moveTo(subscriptions, graph);
    }

    /** Drops the attempts and results of a graph whose next link is about to open. The subscriptions of other workers stay. */
    public void discard(String graphId) {
        settle();
        WorkerGraph graph = graphs.get(graphId);
        if (graph != null) {
            early.keepFrom(graph, port.nanos());
            close(graph);
        }
    }

    private void close(WorkerGraph graph) {
        attempts.closed(graph);
        survey.forget(graph);
        graphs.remove(graph.id);
        port.closeGraph(graph.id);
    }

    /** A message of another worker. */
    public void received(String fromWorkerId, ToPeer message) {
        settle();
        WorkerGraph graph = graphs.get(message.graph());
        if (graph == null || !HolderStamp.fits(graph, fromWorkerId, message)) {
            if (message instanceof ToPeer.Subscribe subscribe) {
                early.add(subscribe.graph(), fromWorkerId, subscribe.tasks(), port.nanos());
            }
            return;
        }
        graph.markDirty();
        switch (message) {
            case ToPeer.Subscribe(var _, var tasks) -> subscriptions.add(graph, fromWorkerId, tasks);
            case ToPeer.Push(var _, var tasks, var lengths, var values) -> inputs.supply(graph, tasks, lengths, values);
            case ToPeer.Notice(var _, var tasks, var _) -> sources.noticed(graph, tasks, fromWorkerId);
        }
    }

    /** A large input is now in the result store. */
    public void arrived(String graphId, int task, long size) {
        settle();
        WorkerGraph graph = graphs.get(graphId);
        if (graph == null) {
            port.release(graphId, new int[] {task});
        } else {
            inputs.arrived(graph, task, size);
            graph.markDirty();
        }
    }

    /** Copies of parts of a large input are now in the result store. */
    public void partsArrived(String graphId, int task, int[] parts) {
        settle();
        inputs.parts().arrived(graphId, graphs.get(graphId), task, parts);
    }

    /** A large input could not be had. */
    public void unavailable(String graphId, int task) {
        settle();
        WorkerGraph graph = graphs.get(graphId);
        LocalTask local = graph == null ? null : graph.find(task);
        if (graph != null && local != null) {
            reachReports.tell(graph);
            sources.unavailable(graph, local);
            graph.markDirty();
        }
    }

    /** The body of a started task returned. */
    public void succeeded(TaskRow row, Outcome outcome) {
        slots.ran(row, outcome.runMicros());
        if (bodyEnds.ended(row, graphs.get(row.graph.id))) {
            bodyEnds.succeeded(row, outcome);
        }
    }

    /** The body of a started task threw, was interrupted, or could not be run. */
    public void failed(TaskRow row, Failure failure, boolean retriable) {
        settle();
        if (bodyEnds.ended(row, graphs.get(row.graph.id))) {
            bodyEnds.failed(row, failure, retriable);
        }
    }

    /**
     * The body of a started task has run out of memory. Returns whether it will run again with fewer neighbours, which counts no try.
     * Otherwise the caller reports the failure.
     *
     * @param wasDisplaced whether it has given its memory up to a neighbour
     */
    public boolean ranOutOfMemory(TaskRow row, long ranNanos, boolean wasDisplaced) {
        settle();
        if (row.gone || !slots.mayRunAgain(row, ranNanos, wasDisplaced)) {
            return false;
        }
        slots.ran(row, ranNanos / 1000);
        if (row.hasCalled || row.graph.isHandedBack) {
            // Calls are numbered within an attempt, so only a new attempt can replay them.
            exiting(row);
            row.graph.markDirty();
        } else {
            postponed(row);
            retry(row);
        }
        return true;
    }

    /** A started impure task has found the heap full. Returns whether it is given back, so that it runs again with the same token. */
    public boolean foundHeapFull(TaskRow row, boolean isWorkflow) {
        settle();
        if (row.gone || !slots.mayRepeat(row, isWorkflow)) {
            return false;
        }
        exiting(row);
        row.graph.markDirty();
        return true;
    }

    /** The body of a started task waits for other tasks: its slot is free, and it is taken again when they have ended. */
    public void waits(TaskRow row, BodyWait wait) {
        settle();
        if (bodyEnds.ended(row, graphs.get(row.graph.id))) {
            waiting.begin(row, wait);
        } else {
            wait.body.abandon();
        }
    }

    /** The code that was sent with a graph, and was missing, is here now. */
    public void foundCode(String graphId) {
        WorkerGraph graph = graphs.get(graphId);
        if (graph != null) {
            port.toSupervisor(graphId, ToSupervisor.OperationsChanged.foundCode());
            graph.markDirty();
        }
    }

    /** A body that runs or waits has submitted tasks, or withdrawn them. */
    public void tells(TaskRow row, ToSupervisor message) {
        BodyMessages.send(port, row, message);
    }

    /** The body of a started task has called for the end of the process, or was ended by a shutdown. Its task is given back. */
    public void exiting(TaskRow row) {
        settle();
        if (bodyEnds.ended(row, graphs.get(row.graph.id))) {
            givingBack.giveUp(row);
        }
    }

    /** A started task could not begin its body. It has no slot until {@link #retry}, and no try is counted. */
    public void postponed(TaskRow row) {
        settle();
        if (bodyEnds.ended(row, graphs.get(row.graph.id))) {
            row.state = TaskRow.State.BACKING_OFF;
        }
    }

    /** A task may not run while its application starts or stops. It waits for {@link #retry}, unless this worker leaves. */
    public void heldBack(TaskRow row) {
        if (row.graph.isHandedBack) {
            exiting(row);
            row.graph.markDirty();
        } else {
            postponed(row);
            row.isHeldBack = true;
        }
    }

    /** A task that polls has found nothing. It runs again after the pause, or on another worker if this one is leaving. */
    public void rescheduled(TaskRow row, long pauseMillis) {
        if (row.graph.isHandedBack) {
            exiting(row);
        } else {
            postponed(row);
            if (!row.gone) {
                row.graph.polling.add(row);
            }
            port.retryLater(row, pauseMillis);
        }
    }

    /** A wait cannot read the stored value that has arrived for it. It runs again after a pause, and no try is counted. */
    public void givenValueUnreadable(TaskRow row) {
        if (!row.gone) {
            port.toSupervisor(
                    row.graph.id,
                    new ToSupervisor.InputsUnavailable(new int[] {row.task}, new int[] {ToWorker.FROM_CHECKPOINT}));
            row.graph.markDirty();
        }
        rescheduled(row, REREAD_MILLIS);
    }

    /** A started task found one of its inputs gone from the store: it waits again, and the input is asked for anew. */
    public void inputGone(TaskRow row, int input) {
        settle();
        if (bodyEnds.ended(row, graphs.get(row.graph.id))) {
            row.state = TaskRow.State.WAITING;
            // The loss of a result that the supervisor has not heard of would mean nothing to it.
            unrecorded.report(row.graph);
            inputs.gone(row.graph, row, input);
            row.graph.markDirty();
        }
    }

    /** The pause before another try is over. */
    public void retry(TaskRow row) {
        settle();
        attempts.retry(row);
    }

    /** The shell started anew: its timers are gone, and answers to its fetches will not come. */
    public void reattached() {
        settle();
        for (WorkerGraph graph : graphs.values()) {
            InputSources.forgetFetches(graph);
            attempts.retryAll(graph);
        }
    }

    /**
     * Completions that gathered are to be reported with the next {@link #flush}. Until this is called they gather into larger
     * messages: the supervisor needs them only when nothing runs any more, and now and then.
     */
    public void report() {
        unrecorded.reporting();
        for (String id : withNews) {
            WorkerGraph graph = graphs.get(id);
            if (graph != null && !graph.outbox.isEmpty()) {
                graph.reportDue = true;
                graph.markDirty();
            }
        }
    }

    /** Sends what others wait for; to be called after each burst of arrivals. */
    public void flush() {
        slots.reconsider();
        for (String id = withNews.ceiling(""); id != null; id = withNews.higher(id)) {
            WorkerGraph graph = graphs.get(id);
            if (graph != null && graph.isDirty()) {
                flush(graph);
            }
            if (graph == null || (!graph.isDirty() && graph.outbox.isEmpty())) {
                withNews.remove(id);
            }
        }
    }

    private void flush(WorkerGraph graph) {
        sources.flush(graph);
        subscriptions.flush(graph);
        keeping.tell(graph);
        graph.markFlushed();
        unrecorded.flush(graph);
    }

    /**
     * The task that a free slot is to run now: it counts as started, and ends with {@link #succeeded}, {@link #failed} or {@link
     * #inputGone}. Null if nothing may start.
     */
    public @Nullable TaskRow take() {
        return slots.take();
    }

    /** As {@link #take}, for a declared step, which is to run on a thread outside of the slots. */
    public @Nullable TaskRow takeStep() {
        return slots.takeStep();
    }

    /** Whether {@link #takeStep} may give a step now. */
    public boolean hasStep() {
        return slots.hasStep();
    }

    /** As {@link #take}, for a slot that goes on without a new begin: null also if what comes first wants one of its own. */
    public @Nullable TaskRow takeNext() {
        return slots.takeNext();
    }

    /**
     * A part in a bundle of short tasks that a slot runs without coming back here between them, with its first task; null if the
     * slot is to {@link #take} a single one. Most of what is told here closes the bundle.
     *
     * @param mostMicros mean run time of tasks that are short enough
     * @param least tasks for which a bundle is worth it
     */
    public Bundle.@Nullable Share join(long mostMicros, int least) {
        return slots.join(mostMicros, least, tellEnded);
    }

    /** A slot has no more to do in its bundle, where its last task has ended. */
    public void left(Bundle.Share share) {
        slots.bundles().left(share.bundle(), tellEnded);
    }

    /** Takes in what slots did in bundles, and closes these. */
    public void settle() {
        slots.bundles().settleAll(tellEnded);
    }

    /** Whether a free slot would be given a task now. */
    public boolean hasReady() {
        return slots.hasReady();
    }

    /** Whether {@link #take} would give a task now; {@link #join} may give one also if not. */
    public boolean hasSingle() {
        return slots.hasSingle();
    }

    /** How long all that waits for nothing but a slot will run, by what other tasks of the same graphs took here. */
    public long readyMicros() {
        return slots.readyMicros();
    }

    /** Whether results wait that other workers have asked for; the answer is given once, {@link #flush} sends them. */
    public boolean takeNewsForPeers() {
        return subscriptions.takeNews();
    }

    /** Tells supervisors which bodies run, who is out of reach and which answers have not come; to be called about once a second. */
    public void reportExecuting() {
        settle();
        slots.tick();
        executionReports.tell(graphs.values());
        reachReports.tell(graphs.values());
        graphs.values().forEach(graph -> waiting.callAgain(graph, false));
        graphs.values().forEach(BodyMessages::forgetEnded);
    }

    /**
     * Reports stalled tasks to their supervisors and returns the load. A worker in a cluster calls this ten times a second.
     *
     * @param registrations gives the registration under which a graph is linked
     */
    public LoadByCoordinator surveyLoad(ToLongFunction<String> registrations) {
        slots.bundles().settleOverdue(tellEnded);
        return survey.run(graphs.values(), registrations);
    }

    /** Tasks that have not ended, of all graphs; they may wait for results of other workers. Linear in the graphs. */
    public int tasks() {
        int tasks = 0;
        for (WorkerGraph graph : graphs.values()) {
            tasks += graph.rows();
        }
        return tasks;
    }

    /** Tasks whose bodies run, in slots or as steps. */
    public int running() {
        return slots.running();
    }

    /** Slots that have a task. */
    public int busySlots() {
        return slots.busy();
    }

    /** Returns the slots that tasks occupy besides their first ones. Any thread may call it at any time. */
    public int furtherSlots() {
        return slots.furtherSlots();
    }

    /** Whether a task has ended well since {@link #report} was called last. */
    public boolean hasGathered() {
        return unrecorded.hasGathered();
    }

    /** Finished completions that the journal does not hold as far as is known. */
    public int unrecorded() {
        return unrecorded.count();
    }

    /** Whether every graph has let this worker go, so that nothing is lost if it leaves now. */
    public boolean mayLeave() {
        return graphs.values().stream().allMatch(graph -> graph.mayLeave);
    }

    Collection<WorkerGraph> graphs() {
        return graphs.values();
    }

    @Nullable
    WorkerGraph graph(String id) {
        return graphs.get(id);
    }
}
