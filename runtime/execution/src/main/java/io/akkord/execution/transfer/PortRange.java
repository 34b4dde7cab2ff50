package io.akkord.execution.transfer;

import java.io.IOException;
import java.net.BindException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ports that a process may listen on where no setting names one.
 *
 * @param first 0, as {@code last}, if the operating system chooses
 * @param reserved ports that are left for those whose settings name them
 */
public record PortRange(int first, int last, Set<Integer> reserved) {

    /** Where a configuration has it. */
    public static final String SETTING = "akkord.port-range";

    public static final PortRange ANY = new PortRange(0, 0, Set.of());

    private static final Pattern TEXT = Pattern.compile("([1-9]\\d{0,4}) *- *([1-9]\\d{0,4})");
    private static final int LAST_PORT = 65_535;

    /** Begins to listen. */
    public interface Listening<T> {

        /** @throws IOException if the port is not to be had */
        T on(int port) throws IOException;
    }

    public PortRange {
        reserved = Set.copyOf(reserved);
    }

    /** Reads {@code any} or {@code 2552-2599}; empty for anything else. */
    public static Optional<PortRange> parse(String text) {
        Matcher ends = TEXT.matcher(text.strip());
        if (!ends.matches()) {
            return text.strip().equals("any") ? Optional.of(ANY) : Optional.empty();
        }
        int first = Integer.parseInt(ends.group(1));
        int last = Integer.parseInt(ends.group(2));
        return first <= last && last <= LAST_PORT
                ? Optional.of(new PortRange(first, last, Set.of()))
                : Optional.empty();
    }

    public PortRange without(Set<Integer> ports) {
        return new PortRange(first, last, ports);
    }

    /**
     * Listens on a port. The search begins anywhere in the range: others still remember who had a port a moment ago.
     *
     * @param port 0 for a free one of this range
     */
    public <T> T listen(int port, Listening<T> listening) throws IOException {
        if (port != 0 || first == 0) {
            return listening.on(port);
        }
        int count = last - first + 1;
        int start = ThreadLocalRandom.current().nextInt(count);
        String why = "other settings reserve them";
        for (int i = 0; i < count; i++) {
            int candidate = first + (start + i) % count;
            try {
                if (!reserved.contains(candidate)) {
                    return listening.on(candidate);
                }
            } catch (IOException e) {
                why = String.valueOf(e.getMessage());
            }
        }
        throw new BindException("no port from " + first + " to " + last + " is free (" + why + ")");
    }

    /** What to do when {@link #listen} has failed, for a port that this setting names or leaves open. */
    public String remedy(String setting, int port) {
        return port == 0 && first != 0
                ? "widen " + SETTING + ": each node and client on this machine takes two ports"
                : "stop the process that is using the port, or choose another with " + setting + ", 0 for any";
    }
}
