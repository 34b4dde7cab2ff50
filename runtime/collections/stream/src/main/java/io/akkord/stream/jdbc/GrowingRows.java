package io.akkord.stream.jdbc;

import io.akkord.api.Session;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.DataLoss;
import io.akkord.stream.jdbc.RowsMemo.Counted;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Polls a database query for new rows, as a stream source. Obtain an instance from {@link Jdbc#rows}.
 *
 * @param name the name under which the stream stores its position
 * @param database the database to poll
 * @param query the query that selects the rows
 * @param column the integer or timestamp column that increases with each new row
 * @param settlingMillis the settling time, as described for {@link #withSettling}
 * @param batchRows the limit on the number of rows per batch
 */
public record GrowingRows(String name, Jdbc database, String query, String column, long settlingMillis, int batchRows)
        implements Source {

    /** Creates a source, checking that the settling time is not negative and the batch size is positive. */
    public GrowingRows {
        if (settlingMillis < 0 || batchRows < 1) {
            throw new IllegalArgumentException(
                    "the settling time must not be negative and the batch size must be positive, but they are "
                            + settlingMillis + " ms and " + batchRows + " rows");
        }
    }

    /**
     * Sets how long a row waits for rows with lower values to be committed. The default is 10 seconds. A row whose
     * number directly follows the last number read does not wait. After the settling time, a row also waits for open
     * transactions that the database reports. A row that appears after the stream has passed its value fails the
     * stream.
     */
    public GrowingRows withSettling(Duration longest) {
        return new GrowingRows(name, database, query, column, longest.toMillis(), batchRows);
    }

    /** Returns a copy with the given limit on the number of rows per batch. The default is 100,000. */
    public GrowingRows withBatchRows(int rows) {
        return new GrowingRows(name, database, query, column, settlingMillis, rows);
    }

    /**
     * Returns a copy with a fixed name, so that the stream keeps its position when the query changes. The default name
     * consists of the query and the column. The name does not include the database URL, so the database can move.
     */
    public GrowingRows named(String other) {
        return new GrowingRows(other, database, query, column, settlingMillis, batchRows);
    }

    /**
     * Returns a source that reads MariaDB and MySQL {@code TIMESTAMP} columns as instants. By default, these columns
     * are read as local times in the time zone of the database session, with a warning for those that occur twice when
     * daylight saving time ends. Call this method after setting the other options.
     */
    public Source withInstants() {
        return new RowsWithInstants(this);
    }

    @Override
    public String describe(Range range) {
        return name + " at " + database.database();
    }

    @Override
    public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
        long millis = Session.current().now().toEpochMilli();
        return survey(last, new RowsSurvey.Request(millis, isFinal, split -> {}, description -> {
            throw DataLoss.refused(description);
        }));
    }

    @Override
    public List<Range> survey(Survey survey) throws IOException {
        long millis = survey.now().toEpochMilli();
        List<Range> ranges =
                survey(survey.last(), new RowsSurvey.Request(millis, survey.isFinal(), survey::blocked, survey::lost));
        ranges.subList(0, ranges.size() - 1).forEach(closed -> survey.idle(closed.split()));
        return ranges;
    }

    private List<Range> survey(Map<String, Range> last, RowsSurvey.Request request) throws IOException {
        return database.inTransaction(true, connection -> new RowsSurvey(this, connection, last, request).ranges());
    }

    String describeMissed(Counted missed, OffsetType scale) {
        return missed.rows() + " rows " + where(missed, scale)
                + " appeared after the stream had passed them. If they were committed"
                + " late, give a longer withSettling than " + settlingMillis
                + " ms. If a sequence was reset or another row has too high a value,"
                + " correct that. Then rewind the stream to a time before these rows";
    }

    private String describeGone(Counted read, long there, OffsetType scale) {
        return (read.rows() - there) + " rows " + where(read, scale)
                + " are gone or changed, and are still needed; put them back";
    }

    private String where(Counted read, OffsetType scale) {
        return "whose " + column + " is "
                + (read.from() == scale.lowest() ? "" : "from " + scale.value(read.from()) + " on and ") + "below "
                + scale.value(read.to());
    }

    @Override
    public void requireKept(Range range, long records) throws IOException {
        if (range.memo().equals(RowsSurvey.CLOSED)) {
            throw new StreamException(
                    "the rows of " + name + " from before an accepted loss cannot be read again; give a later time");
        }
        OffsetType scale = RowsMemo.of(range).scale();
        long there = database.inTransaction(
                true, connection -> new TablePoll(this, connection, scale).count(range.from(), range.to()));
        if (there < records) {
            throw new StreamException(describeGone(new Counted(range.from(), range.to(), records), there, scale)
                    + ", or delete the stream and start it again");
        }
    }

    @Override
    public void read(Range range, Receiver each) throws Exception {
        read(range, each, false);
    }

    void read(Range range, Receiver each, boolean withInstants) throws Exception {
        if (range.from() == range.to()) {
            return;
        }
        RowsMemo memo = RowsMemo.of(range);
        List<RowsJson.Row> rows = database.inTransaction(
                true,
                connection -> new RowsJson(new TablePoll(this, connection, memo.scale()), withInstants)
                        .between(range.from(), range.to()));
        long surplus = rows.size() - memo.planned().rows();
        if (surplus > 0) {
            each.lost(describeMissed(new Counted(range.from(), range.to(), surplus), memo.scale()));
        } else if (surplus < 0) {
            each.lost(describeGone(memo.planned(), rows.size(), memo.scale()));
        }
        for (RowsJson.Row row : rows) {
            each.accept(row.offset(), row.json());
        }
    }
}
