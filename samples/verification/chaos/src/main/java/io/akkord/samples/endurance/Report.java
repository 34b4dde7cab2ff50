package io.akkord.samples.endurance;

import io.akkord.cluster.cli.output.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The outcome of a run.
 *
 * @param counts how much each job has done
 * @param longestPauses for how many seconds each job has stood still
 */
record Report(
        Endurance.Plan plan,
        List<String> wrong,
        List<String> stalled,
        Map<String, Integer> faults,
        Map<String, Long> counts,
        Map<String, Long> longestPauses,
        Map<String, Gauges.Growth> growth) {

    private static final int MOST_PERCENT = 10;

    /** In a shorter run, retention and the JVMs have not reached a steady state by the second third. */
    private static final int STEADY_SECONDS = 3_600;

    List<String> leaks() {
        return growth.entrySet().stream()
                .filter(gauge ->
                        plan.seconds() >= STEADY_SECONDS && gauge.getValue().percent() > MOST_PERCENT)
                .map(gauge -> String.format(
                        Locale.ROOT,
                        "%s has grown by %.1f %%",
                        gauge.getKey(),
                        gauge.getValue().percent()))
                .toList();
    }

    List<String> violations() {
        return Stream.of(wrong, stalled, leaks()).flatMap(List::stream).toList();
    }

    Json toJson() {
        Json gauges = Json.object();
        growth.forEach((gauge, medians) -> gauges.put(
                gauge,
                Json.object()
                        .put("secondThird", medians.second())
                        .put("lastThird", medians.last())
                        .put("percent", Math.round(10 * medians.percent()) / 10.0)));
        return Json.object()
                .put("wrong", wrong.size())
                .put("stalled", stalled.size())
                .put("leaks", leaks().size())
                .put("violations", violations())
                .put("faults", toJson(faults))
                .put("counts", toJson(counts))
                .put("longestPauseSeconds", toJson(longestPauses))
                .put("growth", gauges)
                .put("seed", plan.seed())
                .put("seconds", plan.seconds());
    }

    private static Json toJson(Map<String, ? extends Number> numbers) {
        Json json = Json.object();
        numbers.forEach((name, number) -> json.put(name, number.longValue()));
        return json;
    }
}
