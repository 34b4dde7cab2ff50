package io.akkord.samples.bench.sharing;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.Load;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints each figure as soon as it is known, and collects all of them in one JSON object. */
final class SharingReport {

    private final Terminal terminal;
    private final double idealSeconds;
    private final Json outcome;

    SharingReport(Terminal terminal, double idealSeconds, Json outcome) {
        this.terminal = terminal;
        this.idealSeconds = idealSeconds;
        this.outcome = outcome.put("idealResponseSeconds", idealSeconds);
    }

    void peers(List<JsonNode> lines) {
        List<Json> peers = new ArrayList<>();
        for (JsonNode line : lines) {
            String system = line.path("system").asText();
            double seconds = line.path("seconds").asDouble();
            say("responseRatioToIdeal of " + system, rounded(seconds / idealSeconds));
            peers.add(Json.object()
                    .put("system", system)
                    .put("responseSeconds", seconds)
                    .put("responseRatioToIdeal", seconds / idealSeconds));
        }
        outcome.put("peers", peers);
    }

    /** @param prefix the start of the names of both figures */
    void response(String prefix, double seconds) {
        figure(prefix + "Seconds", seconds);
        figure(prefix + "RatioToIdeal", seconds / idealSeconds);
    }

    void urgent(long overtakenBy) {
        count("urgentOvertakenBy", overtakenBy);
    }

    void owners(OwnersCase.Shares shares) {
        figure("smallOwnerShare", shares.small());
        figure("loneOwnerShare", shares.alone());
    }

    void brokenWorker(BrokenWorkerCase.Failures pure, BrokenWorkerCase.Failures effects) {
        count("failedTasks", pure.tasks() + effects.tasks());
        count("failedPureTasks", pure.tasks());
        count("failedEffects", effects.tasks());
        count("triesOnBrokenWorker", pure.tries() + effects.tries());
    }

    private void figure(String name, double value) {
        outcome.put(name, value);
        say(name, rounded(value));
    }

    private void count(String name, long value) {
        outcome.put(name, value);
        say(name, Long.toString(value));
    }

    private static String rounded(double value) {
        return String.format(Locale.ROOT, "%.3f", value);
    }

    private void say(String name, String value) {
        terminal.say(String.format(Locale.ROOT, "  %-36s %8s   (load %.1f)", name, value, Load.average()));
    }
}
