package io.akkord.stream.jdbc;

import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Implements the source that {@link GrowingRows#withInstants} returns.
 *
 * @param rows the underlying source
 */
public record RowsWithInstants(GrowingRows rows) implements Source {

    @Override
    public String name() {
        return rows.name();
    }

    @Override
    public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
        return rows.survey(last, isFinal);
    }

    @Override
    public List<Range> survey(Survey survey) throws IOException {
        return rows.survey(survey);
    }

    @Override
    public void read(Range range, Receiver each) throws Exception {
        rows.read(range, each, true);
    }

    @Override
    public void requireKept(Range range, long records) throws IOException {
        rows.requireKept(range, records);
    }

    @Override
    public String describe(Range range) {
        return rows.describe(range);
    }
}
