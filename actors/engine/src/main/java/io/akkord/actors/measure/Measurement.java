package io.akkord.actors.measure;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.akkord.execution.fetch.TransferListener.Way;
import java.util.List;
import java.util.Map;

/** What a node has seen, by its own clock. Nodes are named by {@code host:port}. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Measurement.Sample.class, name = "sample"),
    @JsonSubTypes.Type(value = Measurement.Transfer.class, name = "transfer"),
    @JsonSubTypes.Type(value = Measurement.Change.class, name = "change"),
    @JsonSubTypes.Type(value = Measurement.Rows.class, name = "rows"),
    @JsonSubTypes.Type(value = Measurement.Round.class, name = "round"),
    @JsonSubTypes.Type(value = Measurement.Settings.class, name = "settings")
})
public sealed interface Measurement {

    String node();

    /** Since 1970. */
    long millis();

    /**
     * The node at one moment.
     *
     * @param worker its id; empty if it has none
     * @param cpuPercent of one processor, since its last sample
     * @param received bytes since then, by the id of the worker that gave them
     * @param unreachable addresses of the members that it does not hear, and ids of the workers from which it could not fetch
     */
    record Sample(
            String node,
            long millis,
            String worker,
            int busySlots,
            int cpuPercent,
            long heapBytes,
            long resultBytes,
            long spilledBytes,
            Map<String, Long> received,
            List<String> unreachable)
            implements Measurement {}

    /** The result of a task on its way to or from the node, which ended at {@code millis}. */
    record Transfer(String node, long millis, Way way, String graph, int task, long micros, long bytes)
            implements Measurement {}

    /** How many rows some tasks of a query have produced, by the numbers of the tasks. */
    record Rows(String node, long millis, String graph, Map<Integer, Long> byTask) implements Measurement {}

    /**
     * The figures with which a round of a stream has ended.
     *
     * @param watermark as ISO 8601; empty if there is none
     */
    record Round(String node, long millis, String stream, double rate, long lag, String watermark)
            implements Measurement {}

    /** What a coordinator has learnt or decided of a member; {@code what} follows its name in a sentence. */
    record Change(String node, long millis, String member, String what) implements Measurement {}

    /** Those that are not at their defaults. */
    record Settings(String node, long millis, List<Setting> settings) implements Measurement {}

    /** @param origin where it was written */
    record Setting(String key, String value, String origin) {}
}
