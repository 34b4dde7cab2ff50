package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.stage.Stage;
import io.akkord.table.internal.stage.StageSizes;
import java.util.Map;
import java.util.Optional;

/**
 * The real sizes of the stages that have run. A decision that asks for sizes which are not there yet is made from estimates, and the
 * plan is provisional from there on. Sizes are used only where a decision asks for them, so planning again with more of them gives
 * the same stages up to that point.
 */
public final class Measurements {
    private final boolean isAdaptive;
    private final Map<String, StageSizes> byFingerprint;
    private final int slots;
    private int finalStages = Integer.MAX_VALUE;

    private Measurements(boolean isAdaptive, Map<String, StageSizes> byFingerprint, int slots) {
        this.slots = slots;
        this.isAdaptive = isAdaptive;
        this.byFingerprint = byFingerprint;
    }

    /** For a plan that relies on its estimates. */
    public static Measurements never() {
        return new Measurements(false, Map.of(), 1);
    }

    /** @param sizes by {@link Stage#fingerprint} */
    public static Measurements of(Map<String, StageSizes> sizes, int slots) {
        return new Measurements(true, sizes, slots);
    }

    /** How many tasks are known to run at a time. */
    public int slots() {
        return slots;
    }

    boolean isAdaptive() {
        return isAdaptive;
    }

    /** How many of the first stages of a plan no measurement will change. */
    public int finalStagesOf(int planned) {
        return Math.min(finalStages, planned);
    }

    Optional<StageSizes> await(Stage stage, int planned) {
        Optional<StageSizes> sizes = Optional.of(stage)
                .filter(any -> !byFingerprint.isEmpty())
                .map(Stage::fingerprint)
                .map(byFingerprint::get);
        if (sizes.isEmpty()) {
            finalStages = finalStagesOf(planned);
        }
        return sizes;
    }

    void keepFirst(int stages) {
        if (finalStages > stages) {
            finalStages = Integer.MAX_VALUE;
        }
    }
}
