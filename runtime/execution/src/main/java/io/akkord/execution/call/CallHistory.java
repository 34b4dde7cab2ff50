package io.akkord.execution.call;

import io.akkord.core.graph.CallId;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.growth.Growth;
import io.akkord.core.message.Deviation;
import io.akkord.core.message.EarlierCall;
import io.akkord.core.message.ReplayCheck;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.replay.Markers;
import io.akkord.execution.value.ValueCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The calls of a task as one of its tries knows them: those of earlier tries, and its own as long as its body may be unwound and
 * begin again. One thread at a time.
 */
public final class CallHistory {

    /** What a replay asks its graph. */
    private record Question(List<CallId> skipped, String instead, long shape) {}

    private final int task;
    private final int attempt;
    private final ReplayCheck check;
    private final List<EarlierCall> calls = new ArrayList<>();
    private final Map<Integer, Integer> lastNumberOfAttempt = new HashMap<>();
    private final RecordedValues values = new RecordedValues();
    private final Map<Question, CallId> questions = new HashMap<>();
    private int nextNumber;
    private boolean keepsOwnCalls = true;

    /** @param earlier the recorded calls, in their order */
    public CallHistory(int task, int attempt, List<EarlierCall> earlier, ReplayCheck check, ValueCodec codec) {
        this.task = task;
        this.attempt = attempt;
        this.check = check;
        for (EarlierCall call : earlier) {
            GraphSegment tasks = Growth.ofCall(call.tasks());
            if (Markers.isValues(tasks.operationTable().get(0))) {
                byte[] block = LiteralBlock.decode(tasks.literalsOf(0)).get(0).value();
                values.read((byte[]) Objects.requireNonNull(codec.decode(block)));
            } else {
                keep(call);
            }
        }
    }

    private void keep(EarlierCall call) {
        calls.add(call);
        lastNumberOfAttempt.merge(call.id().attempt(), call.id().nth(), Math::max);
    }

    /** Whether the attempt that made a call has made another one after it. */
    boolean isFollowed(CallId call) {
        return call.nth() < lastNumberOfAttempt.getOrDefault(call.attempt(), 0);
    }

    boolean isOfThisAttempt(CallId call) {
        return call.attempt() == attempt;
    }

    /** Without the markers of values. */
    List<EarlierCall> calls() {
        return calls;
    }

    RecordedValues values() {
        return values;
    }

    ReplayCheck check() {
        return check;
    }

    /** The body will not begin again in this try. */
    void forgetOwnCalls() {
        keepsOwnCalls = false;
    }

    CallId nextId() {
        return CallId.numbered(task, attempt, nextNumber++);
    }

    /** Names a new call, which is the last of the {@link #calls} if those of this try are kept. */
    Call add(byte[] tasks) {
        CallId id = nextId();
        if (keepsOwnCalls) {
            keep(new EarlierCall(id, tasks, new long[0]));
        }
        return new Call(id, tasks);
    }

    /** The same question has the same id when the body begins again. */
    ToSupervisor.Diverged question(List<CallId> skipped, String instead, long shape, Deviation how) {
        CallId id = questions.computeIfAbsent(new Question(skipped, instead, shape), isNew -> nextId());
        return new ToSupervisor.Diverged(id, attempt, skipped, instead, shape, how);
    }
}
