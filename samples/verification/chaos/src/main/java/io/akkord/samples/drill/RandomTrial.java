package io.akkord.samples.drill;

import io.akkord.Akkord;
import io.akkord.api.Graph;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.samples.search.Evaluation;
import io.akkord.samples.search.Halving;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Candidates that are as good as a seed draws, and seem better or worse the less is spent on them.
 *
 * @param trace what a try leaves
 */
public record RandomTrial(int candidates, Trace trace) implements Evaluation, DrillWork {

    /** Tells a candidate's tries from each other. */
    private static final int ROUND = 1_000_000;

    @Override
    public double score(int candidate, int effort) throws Exception {
        trace.leave(number(candidate, effort));
        double noise = new SplittableRandom(trace.seed() + number(candidate, effort)).nextDouble() - 0.5;
        return new SplittableRandom(trace.seed() + candidate).nextDouble() + noise / effort;
    }

    private static int number(int candidate, int effort) {
        return Integer.numberOfTrailingZeros(effort) * ROUND + candidate;
    }

    @Override
    public int numberOf(String key) {
        String[] words = key.split("-", -1);
        return number(Integer.parseInt(words[3]), Integer.parseInt(words[1]));
    }

    @Override
    public Graph graph(Session akkord) {
        return Graph.of(search());
    }

    /** Half as many in each round. */
    @Override
    public int tasks() {
        return 2 * candidates;
    }

    @Override
    public int wrong(Map<String, Object> outputs) {
        RandomTrial untraced = new RandomTrial(candidates, new Trace(trace.seed(), 0, ""));
        try (Session inline = Akkord.inline()) {
            return inline.compute(untraced.search()).equals(outputs.get("result")) ? 0 : 1;
        }
    }

    private Task<Integer> search() {
        return Halving.among(this, IntStream.range(0, candidates).boxed().toList(), 1);
    }
}
