package io.akkord.execution.sweep;

import io.akkord.api.Disturbance;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Determines one run by its seed and its disturbances, which are in the order of their points. */
public record SweepCase(long seed, List<Injection> injections) {
    private static final Pattern TEXT = Pattern.compile("seed (-?\\d+)((?:, \\w+ at \\d+)*)");
    private static final Pattern INJECTION = Pattern.compile("(\\w+) at (\\d+)");

    /** @param point counts from 1 */
    public record Injection(Disturbance disturbance, int point) {}

    /** Reads what {@link #toString} has written. */
    public static SweepCase parse(String text) {
        Matcher whole = TEXT.matcher(text.strip());
        String advice = "\"" + text
                + "\" does not name a run; copy the text from a sweep's report, such as \"seed 1, WORKER_CRASH at 12\"";
        if (!whole.matches()) {
            throw new IllegalArgumentException(advice);
        }
        try {
            return new SweepCase(
                    Long.parseLong(whole.group(1)),
                    INJECTION
                            .matcher(whole.group(2))
                            .results()
                            .map(each ->
                                    new Injection(Disturbance.valueOf(each.group(1)), Integer.parseInt(each.group(2))))
                            .toList());
        } catch (IllegalArgumentException unknown) {
            throw new IllegalArgumentException(advice, unknown);
        }
    }

    SweepCase and(Injection next) {
        return new SweepCase(
                seed, Stream.concat(injections.stream(), Stream.of(next)).toList());
    }

    @Override
    public String toString() {
        return "seed " + seed
                + injections.stream()
                        .map(each -> ", " + each.disturbance() + " at " + each.point())
                        .collect(Collectors.joining());
    }
}
