package io.akkord.api;

import java.util.List;
import java.util.Optional;

/**
 * Describes the outcome of a sweep. Its text is meant for people.
 *
 * @param points the number of points in the undisturbed run
 * @param runs how often the program has run, including that run
 * @param excused the runs in which the program threw an exception that their disturbance allows, and the check passed
 * @param violations one for each run that went wrong, those with one disturbance first
 * @param trace a hash of all steps of all runs, which is the same for the same seed if the program is deterministic
 */
@Experimental
public record SweepReport(int points, int runs, int excused, List<Violation> violations, String trace) {
    private static final int LISTED = 10;

    /**
     * Describes one run that went wrong.
     *
     * @param disturbances what was done to the run; empty for the undisturbed run
     * @param situation the same in words, as in "order-1 was cancelled while Shop.charge ran"
     * @param problem what went wrong, such as the message of the failed check
     * @param steps what the tasks did, with the disturbances in between
     * @param replay the argument of {@code Sweep.only} that repeats this run
     * @param cause what the program or the check has thrown
     */
    public record Violation(
            List<Disturbance> disturbances,
            String situation,
            String problem,
            List<String> steps,
            String replay,
            Optional<Throwable> cause) {
        /** Copies the lists. */
        public Violation {
            disturbances = List.copyOf(disturbances);
            steps = List.copyOf(steps);
        }

        /** Returns the whole report of this run. */
        @Override
        public String toString() {
            return "Disturbance: " + situation + "\nProblem:     "
                    + problem.strip().replace("\n", "\n             ") + "\nSteps:\n  " + String.join("\n  ", steps)
                    + "\nTo repeat only this run, add: .only(\"" + replay + "\")";
        }
    }

    /** Copies the list. */
    public SweepReport {
        violations = List.copyOf(violations);
    }

    /** Returns a summary, the first violation in full, and a line for each of the next ones. */
    @Override
    public String toString() {
        StringBuilder text =
                new StringBuilder(violations.size() + " of " + runs + " runs went wrong (" + points + " points).");
        if (excused > 0) {
            text.append(" In ")
                    .append(excused)
                    .append(" others the program failed as it may, for example after a cancellation.");
        }
        violations.stream().findFirst().ifPresent(first -> text.append("\n\n").append(first));
        if (violations.size() > 1) {
            text.append("\n\nOther runs that went wrong:");
            violations.stream()
                    .skip(1)
                    .limit(LISTED)
                    .forEach(next -> text.append("\n  ")
                            .append(next.situation())
                            .append(" (")
                            .append(next.replay())
                            .append(')'));
        }
        return text + (violations.size() > LISTED + 1 ? "\n  and " + (violations.size() - LISTED - 1) + " more" : "");
    }
}
