package io.akkord.execution.call;

import io.akkord.core.graph.CallId;
import io.akkord.core.graph.GraphSegment;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the calls of one run of a body against its {@link CallHistory}. A call is the first unmatched one with its {@link
 * CallIdentity}. Identities are computed only once a call is not, byte for byte, the next one of the history.
 */
final class Replay {

    private final CallHistory history;
    private final List<EarlierCall> calls;
    private final GraphCode code;
    private final OwnGraph graph;

    /** Places in the history. */
    private final BitSet unmatched = new BitSet();

    /** The unmatched places that the graph has not been told of. */
    private final BitSet unreported = new BitSet();

    private final Map<String, Long> drawn = new HashMap<>();
    private @Nullable Map<ByteBuffer, Deque<Integer>> byIdentity;

    /** The latest place that this run has come to. */
    private int reached = -1;

    Replay(CallHistory history, GraphCode code, OwnGraph graph) {
        this.history = history;
        this.calls = history.calls();
        this.code = code;
        this.graph = graph;
        unmatched.set(0, calls.size());
        unreported.set(0, calls.size());
    }

    /** The earlier call that these tasks repeat; empty if they are new. */
    Optional<Call> match(byte[] tasks) {
        int place = placeOf(tasks);
        if (place < 0) {
            return Optional.empty();
        }
        unmatched.clear(place);
        unreported.clear(place);
        reached = Math.max(reached, place);
        return Optional.of(new Call(calls.get(place).id(), calls.get(place).tasks()));
    }

    private int placeOf(byte[] tasks) {
        int first = unmatched.nextSetBit(0);
        if (first < 0 || Arrays.equals(calls.get(first).tasks(), tasks)) {
            return first;
        }
        CallIdentity identity = CallIdentity.of(tasks, code);
        Deque<Integer> equal = byIdentity().getOrDefault(identity.hash(), new ArrayDeque<>());
        while (!equal.isEmpty() && !unmatched.get(equal.element())) {
            equal.remove();
        }
        if (!equal.isEmpty()) {
            return equal.remove();
        }
        int expected = expected();
        return Arrays.stream(calls.get(expected).sameAs()).anyMatch(shape -> shape == identity.shape()) ? expected : -1;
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
    Call add(GraphSegment segment, byte[] tasks) {
        if (hasSkipped()) {
            report(
                    CallText.calling(CallText.of(segment)),
                    CallIdentity.of(tasks, code).shape());
        }
        Call call = history.add(tasks);
        reached = calls.size() - 1;
        return call;
    }

    /** Returns if the body may end. */
    void end(String how) {
        if (hasSkipped()) {
            report(how, 0);
        }
    }

    private boolean hasSkipped() {
        return !unreported.isEmpty() && history.check() != ReplayCheck.NEVER;
    }

    private void report(String instead, long shape) {
        List<CallId> skipped = IntStream.concat(IntStream.of(expected()), unreported.stream())
                .distinct()
                .mapToObj(place -> calls.get(place).id())
                .toList();
        graph.check(history.question(skipped, instead, shape));
        if (history.check() == ReplayCheck.ONCE) {
            unreported.clear();
        }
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
                || recorded(noteOf(marker), 0).isPresent();
    }

    /** The action of a marker has just been carried out. */
    void carriedOut(Call marker) {
        if (!history.isOfThisAttempt(marker.id())) {
            remember(noteOf(marker), true);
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

    /** The next value of a kind: the recorded one if there is one. */
    <T> T draw(String kind, Supplier<T> fresh) {
        long place = drawn.getOrDefault(kind, 0L);
        T value = this.<T>recorded(kind, place).orElseGet(() -> remember(kind, fresh.get()));
        drawn.put(kind, place + 1);
        return value;
    }

    @SuppressWarnings("unchecked") // a kind has one type
    <T> Optional<T> recorded(String kind, long place) {
        return history.values().find(kind, place).map(encoded ->
                (T) code.codec().decodeOwn(encoded));
    }

    <T> T remember(String kind, T value) {
        history.values().add(kind, () -> code.codec().encode(value));
        return value;
    }
}
