package io.akkord.stream.jdbc;

import io.akkord.stream.connect.Range;
import io.akkord.stream.jdbc.RowsMemo.Checks;
import io.akkord.stream.jdbc.RowsMemo.Counted;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Looks for rows that a stream has missed in the part of a table that it has passed. An instance serves one survey. */
final class RowsAudit {

    /** @param resumeAt is the offset at which the stream continues if the loss is accepted */
    record Loss(String description, long resumeAt) {}

    private static final long QUIET_MILLIS = 60_000;

    private final TablePoll poll;
    private final RowsSurvey.Request request;
    private final RowsMemo memo;
    private final Range last;
    private final long checkedMillis;
    private ReadCounts counts;
    private List<Landmark> landmarks;
    private boolean isUndecided;

    RowsAudit(TablePoll poll, RowsSurvey.Request request, RowsMemo memo, Range last) {
        this.poll = poll;
        this.request = request;
        this.memo = memo;
        this.last = last;
        this.checkedMillis = WorkerNotes.current().lastChecked(poll.source(), memo);
        this.counts = memo.checks()
                .map(Checks::counts)
                .orElseGet(() -> new ReadCounts(memo.audit().latest(last.to()), List.of()));
        this.landmarks = memo.checks().map(Checks::landmarks).orElse(List.of());
    }

    Checks checks() {
        return new Checks(counts, landmarks, request.isFinal());
    }

    /** Is called if the survey leaves the memo as it was. */
    void noteUnchanged() {
        if (!isUndecided) {
            WorkerNotes.current().checked(poll.source(), memo, request.millis());
        }
    }

    /** Whether to audit a table with this end, although no row waits to be read. */
    boolean isDue(long end) {
        return end != (landmarks.isEmpty() ? poll.scale().lowest() : newest().offset() + 1)
                || isDue(Counted.noneAt(end))
                || needsBaseline();
    }

    private boolean isDue(Counted part) {
        if (wasRewound()) {
            return part.from() < last.to();
        }
        boolean beginsToEnd =
                request.isFinal() && !memo.checks().map(Checks::wasFinal).orElse(false);
        return beginsToEnd
                || memo.checks().isEmpty()
                || (request.isFinal() && part.from() >= counts.recent().from())
                || ReadCounts.isDue(part.rows(), checkedMillis, request.millis());
    }

    private boolean wasRewound() {
        return last.to() != memo.planned().to();
    }

    /** A memo without checks has counts for the latest rows only. */
    private boolean needsBaseline() {
        return wasRewound() || counts.parts().getFirst().from() > poll.scale().lowest();
    }

    Optional<Loss> findLoss() throws SQLException {
        if (isDue(Counted.noneAt(last.to()))) {
            poll.requireValues();
        }
        boolean hasChanged = !landmarks.isEmpty() && last.to() > poll.scale().lowest() && !newest().isIntact(poll);
        if (hasChanged && !landmarks.getFirst().isIntact(poll)) {
            long first = poll.first().orElse(Long.MAX_VALUE);
            return first < last.to() ? replaced(first) : emptied(first);
        }
        long recentFrom = hasChanged ? counts.recent().from() : Long.MAX_VALUE;
        List<Counted> missed = new ArrayList<>();
        counts = counts.recount(poll, part -> isDue(part) || part.to() > recentFrom, missed);
        if (!missed.isEmpty()) {
            boolean noneWasRead = memo.checks().isPresent() && landmarks.isEmpty();
            String rows = poll.source()
                    .describeMissed(missed.stream().reduce(Counted::and).orElseThrow(), poll.scale());
            return noneWasRead ? Optional.of(new Loss(rows, poll.scale().lowest())) : loss(rows);
        }
        if (isInFuture()) {
            return loss("the stream has read a row from the future, and misses all new rows whose "
                    + poll.source().column() + " is below " + poll.scale().value(last.to())
                    + "; rewind it to read them");
        }
        if (hasChanged) {
            WorkerNotes.current()
                    .warn(
                            poll.source(),
                            "the last row that was read has changed or is gone. Changes are not read. If the table was"
                                    + " restored or loaded again, rewind the stream",
                            request.millis());
        }
        if (needsBaseline()) {
            beginAt(last.to());
        } else if (hasChanged || isDue(Counted.noneAt(last.to()))) {
            landmarks = Landmark.below(poll, last.to());
        }
        return Optional.empty();
    }

    /** Only a stream that ends for good may read ahead of the clock. */
    private boolean isInFuture() {
        return !memo.checks().map(Checks::wasFinal).orElse(false)
                && poll.scale().isFuture(last.to(), request.millis());
    }

    private Optional<Loss> replaced(long first) throws SQLException {
        String description = "the first and the last row that were read from "
                + poll.source().name()
                + " have both changed or are gone, so the table was probably truncated or recreated, and its new rows below "
                + poll.scale().value(last.to())
                + " were not read. If rows were only updated, leave the changing columns out of the"
                + " query, and keep the name of the source with named";
        return first > landmarks.getFirst().offset()
                ? loss(description)
                : Optional.of(new Loss(
                        description + ". Accepting the loss reads the table from its first row",
                        poll.scale().lowest()));
    }

    /** All rows that were read are gone. That is harmless only if no unread row can have gone with them. */
    private Optional<Loss> emptied(long first) throws SQLException {
        boolean isEmpty = first == Long.MAX_VALUE && last.end() == last.to();
        boolean wasSeenQuiet = checkedMillis - memo.audit().sinceMillis() >= QUIET_MILLIS
                && request.millis() - checkedMillis <= 2 * ReadCounts.PERIOD_MILLIS;
        if (first == last.to() || (isEmpty && wasSeenQuiet)) {
            beginAt(last.to());
            return Optional.empty();
        }
        if (isEmpty && poll.scale() == OffsetType.NUMBER && !request.isFinal()) {
            // The number of the next row will tell.
            isUndecided = true;
            return Optional.empty();
        }
        return loss("all rows that were read from " + poll.source().name()
                + " are gone, so the table was truncated, recreated or"
                + " purged, and unread rows from " + poll.scale().value(last.to()) + " on may have gone with them."
                + " A purge should keep the last row that was read");
    }

    /** The stream continues after the last row that remains, which takes it back if a row with too high a value was removed. */
    private Optional<Loss> loss(String description) throws SQLException {
        long limit = isInFuture() ? poll.scale().present(request.millis()) : last.to();
        return Optional.of(new Loss(description, poll.endBelow(limit)));
    }

    /** Takes the rows that now exist below an offset as read. */
    void beginAt(long offset) throws SQLException {
        counts = ReadCounts.below(poll, offset);
        landmarks = Landmark.below(poll, offset);
    }

    void add(Counted batch, List<Long> offsets) throws SQLException {
        counts = counts.and(batch, offsets, poll);
        landmarks = Landmark.below(poll, batch.to());
    }

    private Landmark newest() {
        return landmarks.getLast();
    }
}
