package io.akkord.core.quota;

import java.util.Optional;

/**
 * The slots that a graph may use, where its owner has a quota. Under one only ready tasks are dispatched: those that go ahead could take
 * the places that their own inputs need. What has to be dispatched again is never held back, for the same reason.
 */
public final class SlotShare {

    private boolean limited;
    private int slots;
    private int taken;
    private boolean wantsMore;

    /** From the next decision on; tasks that are under way go on. */
    public void limit(int share) {
        limited = true;
        slots = share;
    }

    public void lift() {
        limited = false;
    }

    /** Tasks under way at the last decision, but those whose bodies wait for others. */
    public int taken() {
        return taken;
    }

    /** Whether the last decision held a task back. */
    public boolean wantsMore() {
        return wantsMore;
    }

    public boolean isLimited() {
        return limited;
    }

    /** A decision begins with so many tasks under way. */
    public void begin(int underWay) {
        taken = underWay;
        wantsMore = false;
    }

    public boolean hasRoom() {
        return !limited || taken < slots;
    }

    /** Whether the task that is next has to stay; that is noted. */
    public boolean holdsBack() {
        wantsMore |= !hasRoom();
        return !hasRoom();
    }

    public void take() {
        taken++;
    }

    public Optional<String> waitsFor() {
        return wantsMore
                ? Optional.of("uses " + taken + " of the slots that its owner may use at a time; more tasks are ready")
                : Optional.empty();
    }
}
