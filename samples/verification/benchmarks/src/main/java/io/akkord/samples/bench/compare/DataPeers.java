package io.akkord.samples.bench.compare;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.PlainDuckDb;
import io.akkord.samples.support.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiPredicate;
import picocli.CommandLine.Mixin;

/**
 * Options that have the cases of a benchmark measured on other systems too, on the same files. The peers' script answers with a line of
 * JSON for each system and case, which has {@code system}, {@code case}, {@code seconds} and {@code value}.
 */
public final class DataPeers {
    private final String script;
    private final BiPredicate<Double, Double> agreement;

    @Mixin
    private PeerOptions peers = new PeerOptions();

    /** Spark, Dask and pandas, whose answers must be ours. */
    public DataPeers() {
        this("beside.py", PlainDuckDb::agree);
    }

    /** @param agreement of our value and a peer's */
    public DataPeers(String script, BiPredicate<Double, Double> agreement) {
        this.script = script;
        this.agreement = agreement;
    }

    /** What the peers have answered. */
    public record Figures(List<JsonNode> lines, BiPredicate<Double, Double> agreement) {
        /** Says for each peer how many times as fast we were, and whether it has our answer. */
        public List<Json> compare(String name, double seconds, double value, Terminal terminal) {
            return compare(name, seconds, Map.of("value", value), terminal);
        }

        /** Does the same for several values, of which those are compared that the peer has given. */
        public List<Json> compare(String name, double seconds, Map<String, Double> values, Terminal terminal) {
            List<Json> all = new ArrayList<>();
            for (JsonNode line : lines) {
                if (line.path("case").asText().equals(name)) {
                    String system = line.path("system").asText();
                    double theirs = line.path("seconds").asDouble();
                    boolean agrees = line.has("value")
                            && values.entrySet().stream()
                                    .allMatch(own -> !line.has(own.getKey())
                                            || agreement.test(
                                                    own.getValue(),
                                                    line.path(own.getKey()).asDouble()));
                    terminal.say(String.format(
                            Locale.ROOT,
                            "  %-15s %7.3f s, %.1f times ours%s",
                            system,
                            theirs,
                            theirs / seconds,
                            agrees ? "" : ", with ANOTHER ANSWER"));
                    Json peer = Json.object().put("system", system);
                    line.properties().stream()
                            .filter(field -> field.getValue().isNumber())
                            .forEach(field ->
                                    peer.put(field.getKey(), field.getValue().asDouble()));
                    all.add(peer.put("ratio", theirs / seconds).put("agrees", agrees));
                }
            }
            return all;
        }
    }

    /** None unless peers were named. */
    public Figures measure(Path data, List<String> cases, DataBench bench, RunDirectory run, Terminal terminal)
            throws IOException, InterruptedException {
        if (cases.isEmpty()) {
            return new Figures(List.of(), agreement);
        }
        List<String> arguments = List.of(
                "--data=" + data.toAbsolutePath(),
                "--cases=" + String.join(",", cases),
                "--warm=" + bench.warm(),
                "--runs=" + bench.runs());
        return new Figures(peers.lines(script, arguments, run, terminal), agreement);
    }
}
