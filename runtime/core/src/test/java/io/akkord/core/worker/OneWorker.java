package io.akkord.core.worker;

import io.akkord.api.Ordering;
import io.akkord.api.TaskOptions;
import io.akkord.core.coordination.Permit;
import io.akkord.core.coordination.Precedence;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToWorker;
import io.akkord.core.worker.slots.WorkerSettings;
import io.akkord.core.worker.state.Outcome;
import io.akkord.core.worker.state.RunningBody;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerPort;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A worker's dataflow in the hands of a test: its effects are kept, its questions answered by the fields here. */
final class OneWorker {

    static final String GRAPH = "g";

    final WorkerCore core;
    /** Bodies that were started and have not ended. */
    final List<TaskRow> started = new ArrayList<>();
    /** Results that were pushed and put into the store. */
    final List<Integer> stored = new ArrayList<>();

    final List<Integer> fetched = new ArrayList<>();

    final List<Integer> released = new ArrayList<>();

    /** The tasks, their parts and the holder of each request. */
    final List<String> partRequests = new ArrayList<>();

    /** The position that each permit was asked with. */
    final Map<FakePermit, Precedence> permits = new LinkedHashMap<>();

    long nanos;
    /** Messages to the supervisor and to other workers. */
    final List<Object> said = new ArrayList<>();

    final List<RunningBody> running = new ArrayList<>();
    /** Ids of workers that do not answer. */
    final Set<String> unreachable = new HashSet<>();

    byte[] smallResult;
    boolean paused;
    boolean counted = true;

    OneWorker(int slots) {
        this(new WorkerSettings(slots, Map.of(), 1000, 1 << 20));
    }

    OneWorker(WorkerSettings settings) {
        core = new WorkerCore(settings, port());
    }

    long submittedMillis;

    private WorkerPort port() {
        return (WorkerPort) Proxy.newProxyInstance(
                WorkerPort.class.getClassLoader(), new Class<?>[] {WorkerPort.class}, (proxy, method, arguments) -> {
                    switch (method.getName()) {
                        case "store" -> stored.add((Integer) arguments[1]);
                        case "fetch" -> fetched.add((Integer) arguments[1]);
                        case "fetchParts" -> partRequests.add(Arrays.deepToString(Arrays.copyOfRange(arguments, 1, 4)));
                        case "toSupervisor", "toPeer" -> said.add(arguments[1]);
                        case "release" -> Arrays.stream((int[]) arguments[1]).forEach(released::add);
                        case "permit" -> {
                            FakePermit permit = new FakePermit();
                            permits.put(permit, (Precedence) arguments[1]);
                            return permit;
                        }
                        default -> {}
                    }
                    return answer(method.getName());
                });
    }

    private @Nullable Object answer(String question) {
        return switch (question) {
            case "isPaused" -> paused;
            case "isCounted" -> counted;
            case "running" -> List.copyOf(running);
            case "unreachable" -> Set.copyOf(unreachable);
            case "storeWaits" -> Map.of();
            case "smallResult" -> smallResult;
            case "nanos" -> nanos;
            case "defineOperations" -> new long[2];
            case "hasRoomToSupervisor" -> true;
            default -> null;
        };
    }

    /** A new link to the supervisor of the graph. */
    void link() {
        core.received(GRAPH, new ToWorker.OpenGraph(0, Ordering.FIFO, 1, false, 0, submittedMillis));
    }

    /** The first link, with rows of options that dispatches name by number. */
    void open(TaskOptions... options) {
        link();
        core.received(GRAPH, new ToWorker.DefineOptions(0, List.of(options)));
    }

    /** Plain tasks in one message. */
    void dispatch(int... tasks) {
        int n = tasks.length;
        int[] zeros = new int[n];
        int[] ones = zeros.clone();
        Arrays.fill(ones, 1);
        received(new ToWorker.Dispatch(
                tasks,
                ones,
                zeros,
                zeros,
                new byte[n],
                zeros,
                zeros,
                new int[0],
                new int[0],
                zeros,
                new byte[0],
                new int[0]));
    }

    /** The second attempt of one task; its inputs come from the sources. */
    void dispatch(int task, int options, byte flags, int[] inputs, int[] sources) {
        dispatch(task, 0, options, flags, inputs, sources);
    }

    void dispatch(int task, int operation, int options, byte flags, int[] inputs, int[] sources) {
        int[] zero = {0};
        received(new ToWorker.Dispatch(
                new int[] {task},
                new int[] {2},
                new int[] {operation},
                new int[] {options},
                new byte[] {flags},
                zero,
                new int[] {inputs.length},
                inputs,
                sources,
                zero,
                new byte[0],
                new int[0]));
    }

    void dispatch(int task, byte flags) {
        dispatch(task, 0, flags, new int[0], new int[0]);
    }

    /** The first attempt of one task comes; its inputs are made here. Nothing is taken yet. */
    void arrive(int task, byte flags, int... inputs) {
        int[] zero = {0};
        core.received(
                GRAPH,
                new ToWorker.Dispatch(
                        new int[] {task},
                        new int[] {1},
                        zero,
                        zero,
                        new byte[] {flags},
                        zero,
                        new int[] {inputs.length},
                        inputs,
                        new int[inputs.length],
                        zero,
                        new byte[0],
                        new int[0]));
    }

    void received(ToWorker message) {
        core.received(GRAPH, message);
        flush();
    }

    /** Sends what gathered, and has each free slot take what is next. */
    void flush() {
        core.report();
        core.flush();
        for (TaskRow next = core.take(); next != null; next = core.take()) {
            started.add(next);
        }
        for (TaskRow step = core.takeStep(); step != null; step = core.takeStep()) {
            started.add(step);
        }
    }

    /** The body of a started task returns. */
    void finish(int task) {
        TaskRow row = started.stream()
                .filter(each -> each.task() == task)
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException("task " + task + " does not run"));
        started.remove(row);
        core.succeeded(row, new Outcome(0, 1, 0, 1, 0, Completions.INLINE, new byte[] {1}));
        flush();
    }

    void passSeconds(int seconds) {
        nanos += seconds * 1_000_000_000L;
        core.reportExecuting();
        flush();
    }

    List<Integer> startedTasks() {
        return started.stream().map(TaskRow::task).toList();
    }

    <T> List<T> said(Class<T> type) {
        return said.stream().filter(type::isInstance).map(type::cast).toList();
    }

    final class FakePermit implements Permit {
        boolean granted;

        @Override
        public boolean isHeld() {
            return granted;
        }

        @Override
        public boolean begin() {
            return granted;
        }

        @Override
        public boolean isInUse() {
            return false;
        }

        @Override
        public void end() {
            leave();
        }

        @Override
        public void leave() {
            permits.remove(this);
        }
    }
}
