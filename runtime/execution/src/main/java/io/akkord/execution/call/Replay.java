package io.akkord.execution.call;

import io.akkord.api.internal.Awaited;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.CallHeader.Position;
import io.akkord.core.message.Deviation;
import io.akkord.core.message.EarlierCall;
import io.akkord.core.message.ReplayCheck;
import io.akkord.core.replay.CallText;
import io.akkord.execution.code.GraphCode;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the calls of one run of a body against its {@link CallHistory}. A call is the first unmatched one with its {@link
 * CallIdentity}. Identities are computed only once a call is not, byte for byte, the next one of the history.
 *
 * <p>Clock readings, random values and timers of different lengths can be told apart only by their order. Each call therefore records how
 * many of them came before it, and a replay that arrives there with other numbers has diverged.
 */
final class Replay {

    /** Stands for the shape of a call in a report that only its position differs. Real shapes are odd. */
    private static final long SHIFTED = 2;

    private final CallHistory history;
    private final List<EarlierCall> calls;
    private final GraphCode code;
    private final OwnGraph graph;

    /** Places in the history. */
    private final BitSet unmatched = new BitSet();

    /** The unmatched places that the graph has not been told of. */
    private final BitSet unreported = new BitSet();

    private final Draws draws;

    /** The places of the timers that this run has matched with another length, by their recorded lengths. */
    private final Map<List<Awaited>, Integer> changedTimers = new HashMap<>();

    private @Nullable Map<ByteBuffer, Deque<Integer>> byIdentity;

    /** The latest place that this run has come to. */
    private int reached = -1;

    Replay(CallHistory history, GraphCode code, OwnGraph graph) {
        this.history = history;
        this.calls = history.calls();
        this.code = code;
        this.graph = graph;
        this.draws = new Draws(history.values(), code.codec());
        unmatched.set(0, calls.size());
        unreported.set(0, calls.size());
    }

    Draws draws() {
        return draws;
    }

    /** The earlier call that these tasks repeat; empty if they are new. */
    Optional<Call> match(CallTasks tasks) {
        List<Awaited> timers = tasks.timers();
        int place = placeOf(tasks, timers);
        boolean isChanged = place >= 0 && !timers.isEmpty() && !timers.equals(timersAt(place));
        Integer taken = place < 0 || isChanged ? changedTimers.remove(timers) : null;
        if (taken != null && isInsertedBefore(taken, tasks)) {
            return Optional.of(callAt(taken));
        }
        if (place < 0) {
            return Optional.empty();
        }
        unmatched.clear(place);
        unreported.clear(place);
        reached = Math.max(reached, place);
        requirePosition(place);
        if (isChanged && hasHeader(place)) {
            changedTimers.put(timersAt(place), place);
        }
        if (!timers.isEmpty()) {
            draws.setsTimer();
        }
        return Optional.of(callAt(place));
    }

    private int placeOf(CallTasks tasks, List<Awaited> timers) {
        int first = unmatched.nextSetBit(0);
        if (first < 0
                || (Arrays.equals(CallHeader.tasksOf(calls.get(first).tasks()), tasks.encoded())
                        && (timers.isEmpty() || isNextTimer(first)))) {
            return first;
        }
        CallIdentity identity = CallIdentity.of(tasks.encoded(), code);
        Deque<Integer> equal = byIdentity().getOrDefault(identity.hash(), new ArrayDeque<>());
        while (!equal.isEmpty() && !unmatched.get(equal.element())) {
            equal.remove();
        }
        if (!equal.isEmpty()) {
            return timers.isEmpty() || !hasHeader(equal.element()) ? equal.element() : placeOfTimer(equal, timers);
        }
        int expected = expected();
        return isEquated(expected, identity.shape()) || differsByDropped(expected, tasks) ? expected : -1;
    }

    private boolean differsByDropped(int place, CallTasks tasks) {
        List<byte[]> arguments = graph.arguments();
        return !arguments.isEmpty()
                && CallIdentity.differsByDropped(calls.get(place).tasks(), tasks.encoded(), arguments, code);
    }

    /**
     * A timer is the recorded one with its number, whatever its length. If it has the length of the timer right behind that one
     * instead, a timer was removed, which the position of the match reveals.
     */
    private int placeOfTimer(Deque<Integer> equal, List<Awaited> timers) {
        int place = equal.stream()
                .filter(unmatched::get)
                .filter(this::isNextTimer)
                .findFirst()
                .orElse(equal.element());
        return IntStream.iterate(place, next -> unmatched.get(next) && equal.contains(next), next -> next + 1)
                .filter(next -> timers.equals(timersAt(next)))
                .findFirst()
                .orElse(place);
    }

    private boolean isNextTimer(int place) {
        return !hasHeader(place)
                || positionAt(place).timers() == draws.position().timers();
    }

    /**
     * An inserted timer looks like a changed one until the run sets the original timer too. Returns true if an operator has decided
     * that this is the case, and false if the run may set a further timer.
     */
    private boolean isInsertedBefore(int taken, CallTasks timer) {
        long shape = CallIdentity.of(timer.encoded(), code).shape();
        if (!isEquated(taken, shape)) {
            ask(
                    List.of(calls.get(taken).id()),
                    "sets a timer with the length of a recorded one that an inserted or changed timer has taken",
                    shape,
                    Deviation.REPEATS_TIMER);
        }
        return isEquated(taken, shape);
    }

    private void requirePosition(int place) {
        Position recorded = positionAt(place);
        draws.shiftFrom(recorded).ifPresent(shift -> {
            if (!isEquated(place, SHIFTED)) {
                String call = CallText.of(CallTasks.of(calls.get(place)).segment());
                ask(
                        List.of(calls.get(place).id()),
                        CallText.calling(call) + " after " + shift,
                        SHIFTED,
                        Deviation.SHIFTS);
            }
            draws.moveTo(recorded);
        });
    }

    private Call callAt(int place) {
        return new Call(calls.get(place).id(), calls.get(place).tasks());
    }

    private boolean hasHeader(int place) {
        return CallHeader.isPresentIn(calls.get(place).tasks());
    }

    private Position positionAt(int place) {
        return CallHeader.of(calls.get(place).tasks()).position();
    }

    private List<Awaited> timersAt(int place) {
        return CallTasks.of(calls.get(place)).timers();
    }

    private boolean isEquated(int place, long shape) {
        return Arrays.stream(calls.get(place).sameAs()).anyMatch(same -> same == shape);
    }

    private Map<ByteBuffer, Deque<Integer>> byIdentity() {
        if (byIdentity == null) {
            byIdentity = unmatched.stream()
                    .boxed()
                    .collect(Collectors.groupingBy(
                            place -> CallIdentity.of(calls.get(place).tasks(), code)
                                    .hash(),
                            Collectors.toCollection(ArrayDeque::new)));
        }
        return byIdentity;
    }

    /** The unmatched call that an earlier try made at this point. */
    private int expected() {
        int next = unmatched.nextSetBit(reached + 1);
        return next >= 0 ? next : unmatched.nextSetBit(0);
    }

    /** Names a new call, once the graph allows it. */
    Call add(CallTasks tasks, byte[] encoded) {
        if (hasSkipped()) {
            report(
                    CallText.calling(CallText.of(tasks.segment())),
                    CallIdentity.of(tasks.encoded(), code).shape(),
                    tasks.deviation());
        }
        Call call = history.add(encoded);
        reached = calls.size() - 1;
        if (!tasks.timers().isEmpty()) {
            draws.setsTimer();
        }
        return call;
    }

    /** Returns if the body may end. */
    void end(String instead, Deviation how) {
        if (hasSkipped()) {
            report(instead, 0, how);
        }
    }

    boolean hasJustChangedTimer() {
        return changedTimers.containsValue(reached);
    }

    boolean hasSkipped() {
        return !unreported.isEmpty() && history.check() != ReplayCheck.NEVER;
    }

    /** A pure computation is allowed in front of a wait, but the next call that is not must be checked against that wait again. */
    private void report(String instead, long shape, Deviation how) {
        List<CallId> skipped = IntStream.concat(IntStream.of(expected()), unreported.stream())
                .distinct()
                .mapToObj(place -> calls.get(place).id())
                .toList();
        ask(skipped, instead, shape, how);
        if (history.check() == ReplayCheck.ONCE) {
            IntStream.of(unreported.stream().toArray())
                    .filter(place -> how != Deviation.COMPUTES
                            || CallTasks.of(calls.get(place)).deviation() == Deviation.COMPUTES)
                    .forEach(unreported::clear);
        }
    }

    private void ask(List<CallId> about, String instead, long shape, Deviation how) {
        if (history.check() != ReplayCheck.NEVER) {
            graph.check(history.question(about, instead, shape, how));
        }
    }

    /** A patch holds unless an earlier try has gone on from here without it. The answer is recorded as a value, so the mark can be removed. */
    boolean isPatched(String change) {
        String kind = "patch " + change;
        return draws.<Boolean>recorded(kind, 0).orElseGet(() -> draws.remember(kind, !isBehind()));
    }

    /** Whether a try from before calls had headers has made further calls from this point on. */
    boolean isBehindFormerRelease() {
        int next = unmatched.nextSetBit(reached + 1);
        return next >= 0 && !hasHeader(next);
    }

    /** Whether an earlier try has made further calls from this point on. */
    boolean isBehind() {
        return unreported.nextSetBit(reached + 1) >= 0;
    }

    /**
     * Whether the action of a marker was carried out: a try has completed the task, the marker's own attempt has gone on to a later call,
     * or another attempt has noted it. A call of another attempt proves nothing, as a deploy may have inserted it before the action.
     */
    boolean hasCarriedOut(Call marker) {
        return history.check() == ReplayCheck.NEVER
                || history.isFollowed(marker.id())
                || draws.recorded(noteOf(marker), 0).isPresent();
    }

    /** The action of a marker has just been carried out. */
    void carriedOut(Call marker) {
        if (!history.isOfThisAttempt(marker.id())) {
            draws.remember(noteOf(marker), true);
        }
    }

    private static String noteOf(Call marker) {
        return "done " + marker.id().attempt() + "-" + marker.id().nth();
    }

    /** Whether a try from before markers were recorded has gone on beyond this point, and so has carried out what is done here. */
    boolean hasPassedUnrecorded() {
        int next = unmatched.nextSetBit(reached + 1);
        return next >= 0 && !calls.get(next).id().hasNumber();
    }
}
