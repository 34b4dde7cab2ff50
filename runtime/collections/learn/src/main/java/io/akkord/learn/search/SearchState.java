package io.akkord.learn.search;

import io.akkord.api.Standing;
import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.model.Model;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a hyperparameter search, as workers pass it on. It goes on in waves, so that neither a growth nor what
 * workers hold at a time depends on the number of candidates.
 *
 * @param waiting the candidates that have yet to be tried in this round
 * @param isShown whether trials have keys and standings
 */
@WorkerCallable
record SearchState(Round round, List<Integer> waiting, List<Trial> trials, boolean isShown) {
    private static final int WAVE = 100;

    public SearchState {
        waiting = List.copyOf(waiting);
        trials = List.copyOf(trials);
    }

    public Task<SearchResult> next(Search search, Dataset data) {
        Task<SearchState> self = Task.literal(this);
        Task<Search> all = Task.literal(search);
        Task<Dataset> rows = Task.literal(data);
        if (waiting.isEmpty()) {
            Task<Candidate> winner =
                    Task.literal(search.candidates().get(ranked().getFirst().candidate()));
            return Task.combine(SearchState::result, self, winner, Task.flatMap(Candidate::fit, winner, rows));
        }
        Task<Map<Integer, Candidate>> wave = Task.combine(SearchState::wave, self, all);
        List<Task<Trial>> tried = new ArrayList<>();
        List<Task<Standing>> standings = new ArrayList<>();
        for (int index : waiting.subList(0, Math.min(WAVE, waiting.size()))) {
            Task<Trial> trial = Task.combine(Round::attempt, Task.literal(round), Task.literal(index), wave, rows)
                    .checkpointed();
            if (isShown) {
                trial = trial.withKey("trial-" + round.number() + "-" + index);
                standings.add(Standing.shown(trials.size() + tried.size(), trial.map(Trial::standing)));
            }
            tried.add(trial);
        }
        Task<SearchState> after = Task.combine(SearchState::after, self, Task.gather(tried), Task.gather(standings));
        return Task.flatMap(SearchState::next, after.checkpointed(), all, rows);
    }

    public Map<Integer, Candidate> wave(Search search) {
        return waiting.stream()
                .limit(WAVE)
                .collect(Collectors.toMap(
                        index -> index, search.candidates()::get, (first, same) -> first, TreeMap::new));
    }

    /** @param standings are taken only so that they are made */
    public SearchState after(List<Trial> wave, List<Standing> standings) {
        List<Trial> all = Stream.concat(trials.stream(), wave.stream()).toList();
        SearchState progress = new SearchState(round, waiting.subList(wave.size(), waiting.size()), all, isShown);
        return progress.waiting.isEmpty() ? progress.afterRound() : progress;
    }

    private SearchState afterRound() {
        List<Trial> entrants = ranked().stream()
                .filter(trial -> trial.round() == round.number())
                .toList();
        entrants.getFirst().failure().ifPresent(reason -> {
            throw new LearnException("all " + entrants.size() + " candidates of round " + round.number()
                    + " failed; the first, " + entrants.getFirst().title() + ": " + reason);
        });
        if (round.number() == round.last()) {
            return this;
        }
        List<Integer> better = entrants.stream()
                .filter(trial -> trial.failure().isEmpty())
                .limit(Round.survivors(entrants.size(), round.factor()))
                .map(Trial::candidate)
                .sorted()
                .toList();
        return new SearchState(round.next(), better, trials, isShown);
    }

    /** Equal ones stay in the order in which they were tried, which is that of the candidates. */
    private List<Trial> ranked() {
        return trials.stream()
                .sorted(Comparator.comparingInt(Trial::reached)
                        .thenComparingDouble(Trial::merit)
                        .reversed())
                .toList();
    }

    public SearchResult result(Candidate winner, Model model) {
        return new SearchResult(ranked(), winner, model);
    }
}
