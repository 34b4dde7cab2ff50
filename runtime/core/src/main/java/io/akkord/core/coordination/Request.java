package io.akkord.core.coordination;

import java.util.List;
import java.util.Optional;

/**
 * All that a process wants and holds. What it leaves out is given back and forgotten; so a request may be lost, repeated or late.
 *
 * @param owner names the asker, and no other one ever
 * @param lease under which it asks; any other than its present one only has it told that one
 * @param version grows with each change of what is wanted, and whenever the asker has to tell later replies from earlier ones
 * @param sentNanos by the asker's clock
 */
public record Request(String owner, long lease, long version, long sentNanos, List<Entry> entries) {

    /**
     * @param number grows with each ask of the owner
     * @param ask empty if the arbiter has heard it, or if this request has no room for it
     */
    public record Entry(long number, Phase phase, Optional<Ask> ask) {}

    public enum Phase {
        WAITING,
        /** It is to be denied unless it can be had at once. */
        LAST_TRY,
        /** The body that has this permit runs. */
        BEGUN,
        /** The body has left its slot without an end: it waits for other tasks, or ignores its interrupt. */
        AWAY,
        /** The body has ended, and its rates may not have counted it yet. */
        ENDED;

        boolean hasBegun() {
            return this != WAITING && this != LAST_TRY;
        }
    }
}
