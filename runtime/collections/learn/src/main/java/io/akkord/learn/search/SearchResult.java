package io.akkord.learn.search;

import io.akkord.learn.model.Model;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds the outcome of a hyperparameter search.
 *
 * @param trials all trials from best to worst, with later rounds first and failed trials last
 * @param winner the best candidate
 * @param model the winner's model, refitted to all rows
 */
public record SearchResult(List<Trial> trials, Candidate winner, Model model) {
    private static final int SHOWN = 10;

    /** Creates a result with an immutable copy of the trials. */
    public SearchResult {
        trials = List.copyOf(trials);
    }

    /**
     * Returns the winning trial. Its score is optimistic because the search selected it, so evaluate the model on
     * separate test rows.
     */
    public Trial best() {
        return trials.getFirst();
    }

    /** Returns the failed trials, each of which includes its reason. */
    public List<Trial> failures() {
        return trials.stream().filter(trial -> trial.failure().isPresent()).toList();
    }

    @Override
    public String toString() {
        return Stream.concat(
                        Stream.of(trials.size() + " trials, " + failures().size() + " failed"),
                        trials.stream().limit(SHOWN).map(Trial::toString))
                .collect(Collectors.joining(System.lineSeparator()));
    }
}
