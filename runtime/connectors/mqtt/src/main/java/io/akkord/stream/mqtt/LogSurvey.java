package io.akkord.stream.mqtt;

import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import java.io.IOException;
import java.util.Optional;

/**
 * Chooses the next range of a log, and reports what is lost. It changes nothing, so its result can be discarded. The split
 * is named by the log's id, and the memo is the offset up to which the broker's losses have been accepted.
 */
record LogSurvey(MessageLog log, Source.Survey survey) {

    private static final long BATCH_BYTES = 8 << 20;
    private static final int BATCH_SEGMENTS = 200;

    /**
     * How far the writer has come.
     *
     * @param end the offset behind its last segment
     * @param isBehind whether the broker may have a backlog for it
     */
    record Tail(String logId, long end, boolean isBehind) {}

    /** Reports a log that is not the one which the stream has read so far. */
    void requireKnown(String logId) {
        if (!survey.last().isEmpty() && !survey.last().containsKey(logId)) {
            survey.lost(log.label() + " was deleted or replaced, or is not shared by all workers, so unread messages"
                    + " may be lost; put its files back or mount it on every worker, and resume the stream");
        }
    }

    /** Returns the offset up to which the stream has read a log. */
    long position(String logId) {
        Range last = survey.last().get(logId);
        return last == null ? 0 : last.to();
    }

    Range next(Tail tail) throws IOException {
        requireKnown(tail.logId());
        Range last = survey.last().get(tail.logId());
        long from = last == null ? oldest(tail) : last.to();
        long accepted = last == null ? 0 : Long.parseLong(last.memo());
        Optional<LogSegment> next = log.at(from);
        if (next.isEmpty() && from < tail.end()) {
            survey.lost(log.loss(from));
            next = log.from(from);
            from = next.map(LogSegment::first).orElse(tail.end());
        }
        long to = from;
        long bytes = 0;
        for (int count = 0; next.isPresent() && count < BATCH_SEGMENTS && bytes < BATCH_BYTES; count++) {
            LogSegment segment = next.get();
            if (!segment.loss().isEmpty() && segment.first() >= accepted) {
                if (to > from) {
                    // What came before the loss is processed first.
                    break;
                }
                survey.lost(segment.loss());
                accepted = segment.end();
            }
            to = segment.end();
            bytes += segment.size();
            next = log.at(to);
        }
        long end = Math.max(tail.end(), next.map(LogSegment::end).orElse(to));
        // The broker does not tell the size of its backlog. Any lag keeps the stream from ending and from being idle.
        return new Range(tail.logId(), from, to, tail.isBehind() ? end + 1 : end, Long.toString(accepted));
    }

    private long oldest(Tail tail) throws IOException {
        return log.from(0).map(LogSegment::first).orElse(tail.end());
    }
}
