package io.akkord.cluster.check;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What came of one check.
 *
 * @param text what was seen; with a warning or a failure also what to do
 */
public record Finding(Check check, Verdict verdict, String text) {

    public enum Verdict {
        OK,
        /** It could not be found out. */
        SKIPPED,
        /** The node runs with it. */
        WARNING,
        FAILED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public boolean isFailure() {
        return verdict == Verdict.FAILED;
    }

    public static Optional<Finding> firstFailure(List<Finding> findings) {
        return findings.stream().filter(Finding::isFailure).findFirst();
    }
}
