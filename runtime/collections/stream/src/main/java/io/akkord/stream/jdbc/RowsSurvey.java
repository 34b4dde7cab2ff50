package io.akkord.stream.jdbc;

import io.akkord.stream.connect.Range;
import io.akkord.stream.jdbc.RowsMemo.Audit;
import io.akkord.stream.jdbc.RowsMemo.Checks;
import io.akkord.stream.jdbc.RowsMemo.Counted;
import io.akkord.stream.jdbc.RowsMemo.Horizon;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Plans the next batch of a growing table. An instance serves one survey.
 *
 * <p>The order of the queries matters. A row below the end of the table that is not visible belongs to a transaction that was open when
 * that end was seen. So the end is read first, then the open transactions, and the rows only after these have ended.
 *
 * <p>A table is one split. If the stream has to go back after an accepted loss, a new split takes its place, because offsets only grow.
 */
final class RowsSurvey {

    record Request(long millis, boolean isFinal, Consumer<String> blocked, Consumer<String> lost) {}

    /** The memo of a split whose place another has taken. */
    static final String CLOSED = "";

    private static final String SPLIT = "rows";
    private static final long FRESH_MILLIS = 60_000;

    private final TablePoll poll;
    private final Request request;
    private final Range last;
    private final RowsMemo memo;
    private final RowsAudit audit;
    private Horizon horizon;

    RowsSurvey(GrowingRows source, Connection connection, Map<String, Range> known, Request request)
            throws SQLException, IOException {
        Optional<Range> open = known.values().stream()
                .filter(range -> !range.memo().equals(CLOSED))
                .findAny();
        this.last = open.isPresent() ? open.get() : beginning(TablePoll.scaleOf(source, connection));
        this.memo = RowsMemo.of(last);
        this.poll = new TablePoll(source, connection, memo.scale());
        this.request = request;
        this.audit = new RowsAudit(poll, request, memo, last);
        this.horizon = memo.horizon();
    }

    private static Range beginning(OffsetType scale) {
        Counted none = Counted.noneAt(scale.lowest());
        RowsMemo memo = new RowsMemo(scale, none, Horizon.at(none.to()), Audit.since(0), Optional.empty());
        return new Range(SPLIT, none.to(), none.to(), none.to(), memo.text());
    }

    List<Range> ranges() throws SQLException {
        long from = last.to();
        long end = endOfPresent();
        if (end <= from && last.end() == from && !audit.isDue(end)) {
            return List.of(new Range(last.split(), from, from, from, last.memo()));
        }
        Optional<RowsAudit.Loss> loss = audit.findLoss();
        if (loss.isEmpty() && last.end() > from && poll.first().isEmpty()) {
            loss = Optional.of(new RowsAudit.Loss(
                    "the rows of " + poll.source().name() + " were removed while they waited to be read", from));
        }
        if (loss.isEmpty()) {
            // What lies above the end has not settled: its rows are gone, or they are from the future.
            if (horizon.seen() > Math.max(from, end)) {
                horizon = Horizon.at(Math.min(horizon.settled(), end));
            }
            return List.of(next(last.split(), from, end));
        }
        request.lost().accept(loss.get().description());
        long resumeAt = loss.get().resumeAt();
        audit.beginAt(resumeAt);
        horizon = Horizon.at(resumeAt);
        return resumeAt == from
                ? List.of(next(last.split(), from, end))
                : List.of(new Range(last.split(), from, from, from, CLOSED), next(nextSplit(), resumeAt, end));
    }

    private String nextSplit() {
        return SPLIT + "-"
                + (last.split().equals(SPLIT) ? 2 : Long.parseLong(last.split().substring(SPLIT.length() + 1)) + 1);
    }

    /** A row from the future waits for its time, as the stream would otherwise pass all rows that are added until then. */
    private long endOfPresent() throws SQLException {
        long end = poll.end();
        long present = poll.scale().present(request.millis());
        if (request.isFinal() || end <= present) {
            return end;
        }
        if (poll.scale().isFuture(end, request.millis())) {
            WorkerNotes.current()
                    .warn(
                            poll.source(),
                            "some rows are from the future, and are read when their time has come",
                            request.millis());
        }
        return poll.endBelow(present);
    }

    private Range next(String split, long from, long end) throws SQLException {
        boolean hasJustSettled = advanceHorizon(from, end);
        List<Long> offsets = poll.offsets(from, end);
        List<Long> ready = offsets.subList(0, countReady(from, offsets));
        long to = ready.isEmpty() ? from : ready.getLast() + 1;
        Counted planned = memo.planned().to() == from ? memo.planned() : Counted.noneAt(from);
        if (to > from) {
            // Rows with equal offsets stay together, even if the batch is full.
            planned = new Counted(from, to, ready.indexOf(to - 1) + poll.count(to - 1, to));
            audit.add(planned, ready);
        }
        if (to >= horizon.seen()) {
            horizon = Horizon.at(to);
        }
        // In a busy table, some rows always wait. A bounded run may end once it has those that it has waited for.
        boolean hasCaughtUp = to >= end || (hasJustSettled && to > from && to >= horizon.settled());
        if (!hasCaughtUp && to == from) {
            request.blocked().accept(split);
        }

        long lag = hasCaughtUp ? 0 : Math.max(1, estimateRows(offsets, end) - ready.size());
        return new Range(split, from, to, to + lag, memoFor(planned));
    }

    /** Returns whether an end has settled that an earlier survey saw a short time ago. */
    private boolean advanceHorizon(long from, long end) throws SQLException {
        boolean isOutdated = request.isFinal()
                        != memo.checks().map(Checks::wasFinal).orElse(false)
                || (horizon.seen() > horizon.settled() && horizon.awaited().isEmpty());
        boolean isFresh = request.millis() - horizon.seenMillis() - FRESH_MILLIS
                < poll.source().settlingMillis();
        boolean hasSettled = !isOutdated && settle(from);
        long reached = Math.max(from, horizon.settled());
        if (end > reached && (isOutdated || horizon.seen() <= reached)) {
            horizon = new Horizon(horizon.settled(), end, request.millis(), Optional.of(OpenTransactions.all(poll)));
            settle(from);
        }
        return hasSettled && isFresh;
    }

    private boolean settle(long from) throws SQLException {
        boolean settles = horizon.seen() > horizon.settled()
                && (request.isFinal()
                        || request.millis() - horizon.seenMillis()
                                >= poll.source().settlingMillis())
                && !OpenTransactions.anyWrites(poll, horizon.awaited().orElse(List.of()))
                && (!poll.dialect().showsUncommittedRows()
                        || poll.uncommittedOffsets(from, horizon.seen()).equals(poll.offsets(from, horizon.seen())));
        if (settles) {
            horizon = Horizon.at(horizon.seen());
        }
        return settles;
    }

    /** A row is ready if it has settled or its number follows without a gap, unless an uncommitted row is seen before it. */
    private int countReady(long from, List<Long> offsets) throws SQLException {
        int ready = 0;
        long to = from;
        for (long offset : offsets) {
            if (offset >= horizon.settled() && (poll.scale() != OffsetType.NUMBER || offset > to)) {
                break;
            }
            to = offset + 1;
            ready++;
        }
        if (to - from != ready && poll.dialect().showsUncommittedRows()) {
            int matched = 0;
            for (long offset : poll.uncommittedOffsets(from, to)) {
                if (matched == ready || offset != offsets.get(matched)) {
                    long limit = matched == ready ? offset : Math.min(offset, offsets.get(matched));
                    return (int) offsets.stream().filter(each -> each < limit).count();
                }
                matched++;
            }
        }
        return ready;
    }

    /** Counting the whole backlog for each batch would take quadratic time, so it is extrapolated from its first rows. */
    private long estimateRows(List<Long> offsets, long end) {
        if (offsets.size() < poll.source().batchRows()) {
            return offsets.size();
        }
        double share = (offsets.getLast() - offsets.getFirst() + 1) / (double) (end - offsets.getFirst());
        return Math.min(Integer.MAX_VALUE, Math.round(offsets.size() / share));
    }

    private String memoFor(Counted planned) {
        Optional<Checks> checks = Optional.of(audit.checks());
        if (memo.equals(new RowsMemo(poll.scale(), planned, horizon, memo.audit(), checks))) {
            audit.noteUnchanged();
            return last.memo();
        }
        return new RowsMemo(poll.scale(), planned, horizon, Audit.since(request.millis()), checks).text();
    }
}
