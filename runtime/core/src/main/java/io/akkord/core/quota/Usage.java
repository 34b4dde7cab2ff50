package io.akkord.core.quota;

/**
 * What one graph takes, as its supervisor says.
 *
 * @param storedBytes of its results in the journal and the checkpoint store
 */
public record Usage(String graph, String owner, long storedBytes, boolean ended, Slots slots) {

    /**
     * Its part in the slots of its owner.
     *
     * @param quota of the owner; 0 for no limit
     * @param share the last that the supervisor was given
     * @param taken by its tasks; more than the share while those end that began under a larger one
     * @param wantsMore whether tasks are ready that the share holds back
     */
    public record Slots(int quota, Share share, int taken, boolean wantsMore) {}
}
