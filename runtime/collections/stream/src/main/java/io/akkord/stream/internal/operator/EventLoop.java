package io.akkord.stream.internal.operator;

import io.akkord.stream.internal.state.Partition;
import io.akkord.stream.internal.state.PartitionState;
import io.akkord.stream.internal.state.PartitionState.Keyed;
import io.akkord.stream.internal.state.StateEntry;
import io.akkord.stream.internal.time.Event;
import io.akkord.stream.internal.time.Position;
import io.akkord.stream.internal.time.Watermark;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives an operator the new records, the buffered records and the timers of one partition, in the order of their positions and up to
 * the watermark. It takes a bounded amount from the state in each batch, because all that is due may not fit into memory.
 */
public final class EventLoop {

    static final int BYTES_PER_ENTRY = 256;

    private static final Comparator<Keyed> BY_POSITION = Comparator.comparing(
                    (Keyed each) -> each.event().position())
            .thenComparingLong(each -> each.key().order());

    private final KeyedOperator operator;
    private final KeyedOperator.Handler handler;
    private final PartitionState state;
    private final Watermark watermark;
    private final Budget budget;
    private long spent;
    private Position now = Position.first(Long.MIN_VALUE);

    public EventLoop(
            KeyedOperator operator,
            KeyedOperator.Handler handler,
            PartitionState state,
            Watermark watermark,
            Budget budget) {
        this.budget = budget;
        this.operator = operator;
        this.handler = handler;
        this.state = state;
        this.watermark = operator.reached(watermark);
    }

    /** Whether a batch without records may have something to do in the partition. */
    public static boolean isDue(KeyedOperator operator, Partition partition, Watermark ofInput, long clockMillis) {
        Watermark watermark = operator.reached(ofInput);
        return partition
                        .firstClockTimer()
                        .filter(time -> time <= clockMillis || watermark.isEnd())
                        .isPresent()
                || partition.firstTimer() < watermark.time()
                || (partition.firstTimer() == watermark.time() && watermark.rank() > Position.LAST_SPLIT)
                || (partition.firstBuffered() != Watermark.END
                        && releases(operator, watermark, Position.first(partition.firstBuffered())));
    }

    private static boolean releases(KeyedOperator operator, Watermark watermark, Position position) {
        return watermark.passes(position)
                || operator.release() == KeyedOperator.Release.ON_ARRIVAL
                || (watermark.isIdle() && operator.release() == KeyedOperator.Release.AT_WATERMARK_OR_IDLE);
    }

    /**
     * Returns the position of the first record or timer that is due and is left for the next batch.
     *
     * @param events in the order of their arrival
     */
    public Optional<Position> run(List<Event> events, int timerRank, long clockMillis) throws Exception {
        // Records that the operator has buffered before it was changed to the order of arrival come first.
        boolean isOnArrival = operator.release() == KeyedOperator.Release.ON_ARRIVAL && state.firstBuffered() == null;
        Stream<Keyed> arrived = events.stream().map(event -> new Keyed(state.key(event.key()), event));
        Deque<Keyed> fresh =
                (isOnArrival ? arrived : arrived.sorted(BY_POSITION)).collect(Collectors.toCollection(ArrayDeque::new));
        while ((isOnArrival || operator.release() == KeyedOperator.Release.AT_ONCE) && !fresh.isEmpty()) {
            Keyed next = fresh.remove();
            if (handler.defers(next.event())) {
                state.buffer(next.key(), next.event());
            } else {
                handler.onRecord(next.key(), next.event());
            }
        }
        Optional<Position> left = runInOrder(fresh, timerRank);
        handler.finish(
                timerRank,
                position -> watermark.passes(position) && (left.isEmpty() || position.compareTo(left.get()) < 0));
        state.buffer(fresh);
        if (left.isEmpty()) {
            fireClockTimers(timerRank, watermark.isEnd() ? Watermark.END : clockMillis);
        }
        return left;
    }

    /** Those that exceed the budget stay due, and so cause another batch. */
    private void fireClockTimers(int timerRank, long clockMillis) throws Exception {
        long eventTime = watermark.isEnd() ? watermark.latest() : watermark.time();
        long limit = watermark.isEnd() ? Long.MAX_VALUE : spent + Budget.DEFAULT.bytes();
        for (PartitionState.Pending timer = state.firstClockTimer(timerRank);
                timer != null && timer.position().time() <= clockMillis && spent <= limit;
                timer = state.firstClockTimer(timerRank)) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            long usedBefore = bytesUsed();
            now = now.max(new Position(eventTime, timerRank, timer.keyOrder(), 0));
            handler.onClockTimer(timer.position().time(), now, state.take(timer));
            spent += BYTES_PER_ENTRY + bytesUsed() - usedBefore;
        }
    }

    private Optional<Position> runInOrder(Deque<Keyed> fresh, int timerRank) throws Exception {
        PartitionState.Pending buffered = dueRecord();
        while (!Thread.interrupted()) {
            PartitionState.Pending timer = dueTimer(timerRank);
            boolean isTimer =
                    timer != null && (buffered == null || timer.position().compareTo(buffered.position()) < 0);
            PartitionState.Pending stored = isTimer ? timer : buffered;
            Keyed next = fresh.peek();
            if (next != null
                    && budget.allows(next.event().position())
                    && releases(operator, watermark, next.event().position())
                    && precedes(next, stored)) {
                now = now.max(fresh.remove().event().position());
                handler.onRecord(next.key(), next.event());
            } else if (stored == null || !budget.allows(stored.position())) {
                return budget.cut();
            } else if (spent > budget.bytes() && stored.position().compareTo(now) > 0) {
                return Optional.of(stored.position());
            } else {
                long usedBefore = bytesUsed();
                handle(stored, isTimer);
                spent += bytesUsed() - usedBefore;
                buffered = isTimer ? buffered : dueRecord();
            }
        }
        throw new InterruptedException();
    }

    private long bytesUsed() {
        return state.bytesRead() + handler.extraBytes();
    }

    private static boolean precedes(Keyed fresh, PartitionState.@Nullable Pending stored) {
        if (stored == null) {
            return true;
        }
        int order = fresh.event().position().compareTo(stored.position());
        return order < 0 || (order == 0 && fresh.key().order() < stored.keyOrder());
    }

    private PartitionState.@Nullable Pending dueRecord() {
        PartitionState.Pending first = state.firstBuffered();
        return first != null && releases(operator, watermark, first.position()) ? first : null;
    }

    /** At the end of the stream all state is dropped at once, so timers that only clean up need not fire. */
    private PartitionState.@Nullable Pending dueTimer(int rank) {
        PartitionState.Pending first = watermark.isEnd() && !operator.emitsOnTimers() ? null : state.firstTimer(rank);
        return first != null && watermark.passes(first.position()) ? first : null;
    }

    private void handle(PartitionState.Pending stored, boolean isTimer) throws Exception {
        now = now.max(stored.position());
        spent += BYTES_PER_ENTRY + stored.stored().getValue().length;
        PartitionState.Row row = state.take(stored);
        if (isTimer) {
            handler.onTimer(stored.position().time(), now, row);
        } else {
            StateEntry entry = row.entry();
            handler.onRecord(
                    row.key(),
                    new Event(
                            stored.position(),
                            entry.number(0),
                            entry.role(),
                            row.key().value(),
                            entry.value()));
        }
    }
}
