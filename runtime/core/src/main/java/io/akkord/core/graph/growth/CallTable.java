package io.akkord.core.graph.growth;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.collection.IntColumn;
import io.akkord.core.collection.IntList;
import io.akkord.core.graph.CallId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The calls of a graph, numbered as they came: which tasks each has brought, and which of these has its answer. */
public final class CallTable {

    /** No call, or no task. */
    public static final int NONE = -1;

    private final Map<CallId, Integer> numbers = new HashMap<>();
    private final List<CallId> ids = new ArrayList<>();
    private final List<byte[]> segments = new ArrayList<>();
    private final List<IntList> tasks = new ArrayList<>();
    private final IntColumn answers = new IntColumn();
    private final List<CallHeader> headers = new ArrayList<>();
    private final Map<CallHeader.Role, BitSet> byRole = new EnumMap<>(CallHeader.Role.class);
    private final BitSet submissions = new BitSet();

    /** The submissions whose failures go to their bodies. */
    private final BitSet observed = new BitSet();

    private final Map<Integer, IntList> byCaller = new HashMap<>();
    /** By task, up to the last one that a call has brought. */
    private final IntColumn owners = new IntColumn();

    /** The calls that a reset has taken out of their histories. */
    private final BitSet discarded = new BitSet();

    /** The call at which each reset began, by the id of its request and in the order of the resets. */
    private final Map<Long, Integer> resets = new LinkedHashMap<>();

    int add(CallId id, byte[] segment, CallHeader header, boolean submission) {
        headers.add(header);
        header.roles()
                .forEach(role ->
                        byRole.computeIfAbsent(role, any -> new BitSet()).set(ids.size()));
        segments.add(segment);
        tasks.add(new IntList(1));
        submissions.set(ids.size(), submission);
        byCaller.computeIfAbsent(id.task(), any -> new IntList(1)).add(ids.size());
        numbers.put(id, ids.size());
        ids.add(id);
        answers.add(NONE);
        return ids.size() - 1;
    }

    /** The newest task of the graph is one of this call. */
    void addTask(int call, int task) {
        owners.addRepeated(NONE, task - owners.size());
        owners.add(call);
        tasks.get(call).add(task);
    }

    void setAnswer(int call, int task) {
        answers.set(call, task);
    }

    public boolean isEmpty() {
        return ids.isEmpty();
    }

    /** The number of a call; {@link #NONE} if it is new. */
    public int find(CallId id) {
        return numbers.getOrDefault(id, NONE);
    }

    public CallId id(int call) {
        return ids.get(call);
    }

    /** The encoded call, with its header. */
    public byte[] segment(int call) {
        return segments.get(call);
    }

    /** The tasks that a call has brought so far, in ascending order. */
    public IntStream tasks(int call) {
        return Arrays.stream(tasks.get(call).toArray());
    }

    /** The latest call of all tries of a task; {@link #NONE} if it has made none. */
    public int lastBy(int task) {
        IntList calls = byCaller.isEmpty() ? null : byCaller.get(task);
        return calls == null ? NONE : calls.get(calls.size() - 1);
    }

    /** The task whose result the caller gets; {@link #NONE} while that is still to grow. */
    public int answer(int call) {
        return answers.get(call);
    }

    /** The call that has brought a task, or the task that returned it; {@link #NONE} if it goes back to a client. */
    public int of(int task) {
        return task < owners.size() ? owners.get(task) : NONE;
    }

    /** Whether a call stays when its caller ends. */
    public boolean isSubmission(int call) {
        return submissions.get(call);
    }

    /** From now on the body judges the failure of a submission. */
    public void observe(int call) {
        observed.set(call);
    }

    /** Whether the failure of a task is one of its graph. Otherwise the body that has called for it judges it. */
    public boolean failsGraph(int task) {
        int call = of(task);
        return call == NONE
                || (!discarded.get(call)
                        && (is(call, CallHeader.Role.UNDO)
                                || (isSubmission(call) && !observed.get(call) && !is(call, CallHeader.Role.STEP))));
    }

    public CallHeader header(int call) {
        return headers.get(call);
    }

    public boolean is(int call, CallHeader.Role role) {
        return call != NONE && header(call).is(role);
    }

    /** The calls of all tasks that have a role. */
    public IntStream with(CallHeader.Role role) {
        BitSet calls = byRole.get(role);
        return calls == null ? IntStream.empty() : calls.stream();
    }

    /** Whether a task has started a step of a saga. */
    public boolean hasSaga(int task) {
        return by(task).anyMatch(call -> is(call, CallHeader.Role.STEP));
    }

    /** The call that a task has made or begun to wait for last; {@link #NONE} if there is none. */
    public int awaitedLastBy(int task) {
        int last = lastBy(task);
        return is(last, CallHeader.Role.AWAIT)
                ? find(header(last).subjects().getFirst().call())
                : last;
    }

    /** The calls of all tries of a task. */
    public IntStream by(int task) {
        IntList calls = byCaller.get(task);
        return calls == null ? IntStream.empty() : Arrays.stream(calls.toArray());
    }

    /** A call and the later ones of its task, with all calls that their tasks have made, in ascending order. */
    public int[] from(int call) {
        IntList found = new IntList();
        by(id(call).task()).filter(each -> each >= call).forEach(found::add);
        for (int next = 0; next < found.size(); next++) {
            tasks(found.get(next)).flatMap(this::by).forEach(found::add);
        }
        return Arrays.stream(found.toArray()).sorted().toArray();
    }

    /** Discards the calls {@linkplain #from from} this one on, and returns them. They keep their numbers and tasks, but no task has made them. */
    public IntStream reset(int call, long request) {
        int[] calls = from(call);
        resets.put(request, call);
        discard(calls);
        return Arrays.stream(calls);
    }

    private void discard(int[] calls) {
        Arrays.stream(calls).forEach(discarded::set);
        byRole.values().forEach(withRole -> withRole.andNot(discarded));
        Arrays.stream(calls).map(call -> id(call).task()).distinct().forEach(task -> {
            IntList kept = new IntList();
            by(task).filter(call -> !discarded.get(call)).forEach(kept::add);
            byCaller.compute(task, (any, before) -> kept.isEmpty() ? null : kept);
        });
    }

    public boolean wasResetBy(long request) {
        return resets.containsKey(request);
    }

    /** The latest call of a task at which a reset began; 0 if there is none. */
    public int lastResetOf(int task) {
        return resets.values().stream()
                .filter(call -> id(call).task() == task)
                .max(Integer::compare)
                .orElse(0);
    }

    public void writeResetsTo(PackedWriter out) {
        out.ints(discarded.stream().toArray()).unsigned(resets.size());
        resets.forEach((request, call) -> out.fixedLong(request).unsigned(call));
    }

    public void readResetsFrom(PackedReader in) {
        discard(in.indexes());
        for (int n = in.unsignedInt(); n > 0; n--) {
            resets.put(in.fixedLong(), in.unsignedInt());
        }
    }

    /** Those of them that are no submissions. */
    public IntStream computedBy(int task) {
        return by(task).filter(call -> !isSubmission(call));
    }
}
