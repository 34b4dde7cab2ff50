package io.akkord.samples.bench.compare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.api.AkkordException;
import io.akkord.cluster.cli.output.Terminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/** Runs a peer's script and reads its answer: the last line of JSON that has the wanted field. */
public final class PeerRun {

    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final Path peers;

    private final String python;
    private final Path log;
    private final Terminal terminal;

    /**
     * @param peers folder of the scripts
     * @param python that has the peers' packages
     * @param log what the scripts say to people
     */
    PeerRun(Path peers, String python, Path log, Terminal terminal) {
        this.peers = peers;
        this.python = python;
        this.log = log;
        this.terminal = terminal;
    }

    /** @throws AkkordException if the script fails or does not give the field */
    double figure(Duel duel) throws IOException, InterruptedException {
        Answer answer = run(duel.script(), duel.peerArguments());
        return lastWith(duel.peerFigure(), answer.text())
                .orElseThrow(() -> failed(answer, " and gave no " + duel.peerFigure()));
    }

    /** All lines of JSON, of a script that succeeds. */
    List<JsonNode> lines(String script, List<String> arguments) throws IOException, InterruptedException {
        Answer answer = run(script, arguments);
        if (answer.code() != 0) {
            throw failed(answer, "");
        }
        return objects(answer.text());
    }

    private record Answer(List<String> command, int code, String text) {}

    private Answer run(String script, List<String> arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(python, peers.resolve(script).toString()));
        command.addAll(arguments);
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
        // A cache beside the scripts would count as a changed source, and the launcher would build again.
        builder.environment().put("PYTHONDONTWRITEBYTECODE", "1");
        // Otherwise its workers have two tasks each at a time, which costs it four fifths of its rate.
        builder.environment().putIfAbsent("DASK_DISTRIBUTED__SCHEDULER__WORKER_SATURATION", "inf");
        Process process = start(builder);
        StringBuilder answer = new StringBuilder();
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                answer.append(line).append('\n');
                objects(line).forEach(this::sayProgress);
            }
        }
        return new Answer(command, process.waitFor(), answer.toString());
    }

    private void sayProgress(JsonNode line) {
        if (line.has("system")) {
            terminal.say(("  measured " + line.path("system").asText() + " "
                            + line.path("case").asText())
                    .stripTrailing());
        }
    }

    private Process start(ProcessBuilder builder) {
        try {
            return builder.start();
        } catch (IOException e) {
            throw new AkkordException(
                    python + " cannot be started. Install Python 3 with the packages that " + peers.resolve("README.md")
                            + " lists, and select it with --python",
                    e);
        }
    }

    /** A script that fails usually gives its reason last, such as a package that is missing. */
    private String lastMessage() {
        try {
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                    .strip()
                    .lines()
                    .reduce((earlier, later) -> later)
                    .map(line -> " (" + line + ")")
                    .orElse("");
        } catch (IOException unreadable) {
            return "";
        }
    }

    private AkkordException failed(Answer answer, String more) {
        return new AkkordException("the peer's " + String.join(" ", answer.command()) + " ended with code "
                + answer.code() + more + lastMessage() + ". What it said is in " + log + "; "
                + peers.resolve("README.md") + " says what to install");
    }

    /** The value of a field in the last line that has it. */
    public static OptionalDouble lastWith(String field, String lines) {
        OptionalDouble found = OptionalDouble.empty();
        for (JsonNode line : objects(lines)) {
            JsonNode value = line.path(field);
            if (value.isNumber()) {
                found = OptionalDouble.of(value.doubleValue());
            }
        }
        return found;
    }

    private static List<JsonNode> objects(String lines) {
        return lines.lines()
                .filter(each -> each.startsWith("{"))
                .map(PeerRun::parse)
                .toList();
    }

    private static JsonNode parse(String line) {
        try {
            return MAPPER.readTree(line);
        } catch (IOException e) {
            throw new AkkordException("not JSON: " + line, e);
        }
    }
}
