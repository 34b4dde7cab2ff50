package io.akkord.stream.internal.task;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.stream.internal.StreamLog;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Logs that an operator gets records out of order. A worker does so again only if they are more than twice as far behind. Thread-safe. */
final class OrderWarnings implements AutoCloseable {
    private final Map<String, Long> reported = new ConcurrentHashMap<>();

    static OrderWarnings ofWorker() {
        return WorkerEnvironment.current().shared(OrderWarnings.class, OrderWarnings::new);
    }

    void report(String stream, String operator, long millis) {
        String where = "Stream " + stream + " has given its operator \"" + operator + "\"";
        if (millis > 2 * reported.getOrDefault(where, 0L)) {
            reported.put(where, millis);
            StreamLog.warn(
                    where + " a record that was " + millis
                            + " ms out of order. If the order matters, let records wait with StreamOptions.withMaxOutOfOrderness.");
        }
    }

    @Override
    public void close() {
        reported.clear();
    }
}
