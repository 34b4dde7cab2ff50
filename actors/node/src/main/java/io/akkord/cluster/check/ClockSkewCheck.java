package io.akkord.cluster.check;

import io.akkord.cluster.settings.Units;
import java.time.Duration;

/**
 * Checks the skew between the clocks of two machines. Leases do not compare clocks, but timers, schedules, retention
 * and certificates go by the time of day.
 */
public final class ClockSkewCheck {

    private static final Duration NOTICEABLE = Duration.ofSeconds(2);
    private static final Duration HARMFUL = Duration.ofMinutes(1);

    private ClockSkewCheck() {}

    public static Finding check(ProbeResult visit) {
        if (!visit.wasGreeted()) {
            return visit.untold(Check.CLOCK);
        }
        Duration apart = visit.clockAhead().abs();
        if (apart.compareTo(NOTICEABLE) < 0) {
            return Check.CLOCK.ok("within " + Units.show(NOTICEABLE) + " of that of " + visit.coordinator());
        }
        String text = "the clock of " + visit.coordinator() + " is " + Units.show(Duration.ofSeconds(apart.toSeconds()))
                + (visit.clockAhead().isNegative() ? " behind" : " ahead of")
                + " this machine's, and timers and schedules are off by that amount. Synchronize both clocks with NTP";
        return apart.compareTo(HARMFUL) < 0 ? Check.CLOCK.warning(text) : Check.CLOCK.failed(text);
    }
}
