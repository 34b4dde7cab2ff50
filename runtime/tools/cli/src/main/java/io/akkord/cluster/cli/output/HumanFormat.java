package io.akkord.cluster.cli.output;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Formats durations and sizes for people. */
public final class HumanFormat {

    private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB");

    private HumanFormat() {}

    public static String duration(long micros) {
        if (micros < 1_000) {
            return micros + " µs";
        }
        return micros < 1_000_000
                ? String.format(Locale.ROOT, "%.1f ms", micros / 1e3)
                : String.format(Locale.ROOT, "%,.3f s", micros / 1e6);
    }

    /** In hours, minutes and seconds. */
    public static String clock(long millis) {
        Duration time = Duration.ofMillis(Math.max(0, millis));
        return String.format(Locale.ROOT, "%d:%02d:%02d", time.toHours(), time.toMinutesPart(), time.toSecondsPart());
    }

    public static String bytes(long bytes) {
        int power = Math.min(UNITS.size(), (63 - Long.numberOfLeadingZeros(Math.max(1, bytes))) / 10);
        return power == 0
                ? bytes + " B"
                : String.format(Locale.ROOT, "%.1f %s", bytes / Math.pow(1024, power), UNITS.get(power - 1));
    }

    /** Formats a number with a noun that has a regular plural: {@code 1 event}, {@code 2 events}. */
    public static String count(long number, String noun) {
        return count(number, noun, noun + "s");
    }

    public static String count(long number, String singular, String plural) {
        return number + " " + (number == 1 ? singular : plural);
    }

    /** Quotes a word of a command if a shell would otherwise split or expand it. */
    public static String shellWord(String word) {
        return word.matches("[\\w./:,=@%+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Empty if there is no whole. */
    public static String percent(long part, long whole) {
        return whole <= 0 ? "" : Math.round(100.0 * part / whole) + " %";
    }
}
