package io.akkord.simulation;

import io.akkord.simulation.cluster.Seams;
import java.util.function.Supplier;

/**
 * A deliberate bug: the production core with one thing wrong at one of its seams.
 *
 * @param name stable, for reports
 * @param what the bug, in words
 * @param seams new ones for each run
 * @param needsCompetition whether it is hunted where graphs compete
 */
public record Mutant(String name, String what, Supplier<Seams> seams, boolean needsCompetition) {

    /** A bug that a single graph shows. */
    public Mutant(String name, String what, Supplier<Seams> seams) {
        this(name, what, seams, false);
    }
}
