package io.akkord.simulation.workflow;

import io.akkord.core.graph.CallId;
import io.akkord.core.message.Deviation;
import io.akkord.core.message.EarlierCall;
import io.akkord.core.message.ReplayCheck;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.simulation.check.Tasks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Matches the calls of one try of a body against those of earlier tries, by the rules that a worker follows. */
public final class SimReplay {
    /** A report says this if the new call differs from the expected one in its arguments only. */
    public static final String OTHER_ARGUMENTS = "repeats a call with other arguments";

    private final Tasks tasks;
    private final TaskRow row;
    private final List<EarlierCall> earlier = new ArrayList<>();
    private final Map<String, Long> drawn = new HashMap<>();
    private final ReplayCheck check;
    private final BitSet unmatched = new BitSet();
    private final BitSet unreported = new BitSet();
    private int reached = -1;
    private int numbers;
    private boolean asked;

    public SimReplay(Tasks tasks, TaskRow row) {
        ToWorker.EarlierTries tries = row.earlier;
        this.tasks = tasks;
        this.row = row;
        for (EarlierCall call : tries == null ? List.<EarlierCall>of() : tries.calls()) {
            Steps.drawnIn(call.tasks())
                    .ifPresentOrElse(
                            value -> drawn.putIfAbsent(value.getKey(), value.getValue()), () -> earlier.add(call));
        }
        this.check = tries == null ? ReplayCheck.ONCE : tries.check();
        unmatched.set(0, earlier.size());
        unreported.set(0, earlier.size());
    }

    /** What the body sends in order to make a call: the call itself, or first a report that the replay has left out others. */
    public ToSupervisor call(byte[] call) {

        int place = placeOf(call);
        if (place >= 0) {
            unmatched.clear(place);
            unreported.clear(place);
            reached = Math.max(reached, place);
            return new ToSupervisor.Called(
                    earlier.get(place).id(), row.attempt(), earlier.get(place).tasks());
        }
        if (mustAsk()) {
            boolean similar = tasks.shape(earlier.get(expected()).tasks()) == tasks.shape(call);
            return question(similar ? OTHER_ARGUMENTS : "makes a new call", tasks.shape(call), Deviation.ACTS);
        }
        asked = false;
        reached = earlier.size() - 1;
        return new ToSupervisor.Called(nextId(), row.attempt(), call);
    }

    /** The report that the body has to make before it ends; empty if it may end. */
    public Optional<ToSupervisor.Diverged> end(Deviation how) {
        return mustAsk() ? Optional.of(question("returns", 0, how)) : Optional.empty();
    }

    /** The time or random number that an earlier try has recorded for a step. */
    Optional<Long> drawn(String path) {
        return Optional.ofNullable(drawn.get(path));
    }

    /** Names a new call that nobody waits for. */
    ToSupervisor.Submitted submit(byte[] call) {
        return new ToSupervisor.Submitted(new ToSupervisor.Called(nextId(), row.attempt(), call));
    }

    /** Whether an earlier try has made further calls from this point on. */
    boolean isBehind() {
        return unreported.nextSetBit(reached + 1) >= 0;
    }

    /** Whether the attempt of a marker has gone on to a later call, or another one has noted the action or completed the task. */
    boolean hasCarriedOut(CallId marker) {
        return check == ReplayCheck.NEVER
                || drawn.containsKey(noteOf(marker))
                || earlier.stream()
                        .map(EarlierCall::id)
                        .anyMatch(call -> call.attempt() == marker.attempt() && call.nth() > marker.nth());
    }

    /** The name of the value which says that a later attempt has carried out the action of a marker. */
    static String noteOf(CallId marker) {
        return "done " + marker.attempt() + "-" + marker.nth();
    }

    private int placeOf(byte[] call) {
        if (unmatched.isEmpty()) {
            return -1;
        }
        boolean declared =
                Arrays.stream(earlier.get(expected()).sameAs()).anyMatch(shape -> shape == tasks.shape(call));
        return unmatched.stream()
                .filter(place -> tasks.identity(earlier.get(place).tasks()) == tasks.identity(call))
                .findFirst()
                .orElse(declared ? expected() : -1);
    }

    private int expected() {
        int next = unmatched.nextSetBit(reached + 1);
        return next >= 0 ? next : unmatched.nextSetBit(0);
    }

    private boolean mustAsk() {
        return !asked && !unreported.isEmpty() && check != ReplayCheck.NEVER;
    }

    private ToSupervisor.Diverged question(String instead, long shape, Deviation how) {
        List<CallId> skipped = IntStream.concat(IntStream.of(expected()), unreported.stream())
                .distinct()
                .mapToObj(place -> earlier.get(place).id())
                .toList();
        asked = true;
        if (check == ReplayCheck.ONCE) {
            unreported.clear();
        }
        return new ToSupervisor.Diverged(nextId(), row.attempt(), skipped, instead, shape, how);
    }

    private CallId nextId() {
        return CallId.numbered(row.task(), row.attempt(), numbers++);
    }
}
