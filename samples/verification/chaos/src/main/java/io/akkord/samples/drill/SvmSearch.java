package io.akkord.samples.drill;

import io.akkord.Akkord;
import io.akkord.api.Graph;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskStatus;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.model.Learner;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.search.Candidate;
import io.akkord.learn.search.Search;
import io.akkord.learn.search.SearchResult;
import io.akkord.learn.search.Space;
import io.akkord.learn.search.Trial;
import io.akkord.learn.search.Values;
import io.akkord.learn.svm.Svm;
import io.akkord.samples.learn.SampleData;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/** Searches for the cost and the gamma of a vector machine, by successive halving. Its tasks are the trials; each has a run for each fold. */
final class SvmSearch implements DrillWork {
    private static final String TRIAL = "trial-";

    private final SampleData data;
    private final Search plain;
    private final Trace trace;
    private final List<Integer> entrants;

    SvmSearch(SampleData data, int candidates, Trace trace) {
        Space<Svm> space = Space.of(Svm.rbf())
                .vary("cost", Svm::withCost, Values.logarithmic(0.1, 1000))
                .vary("gamma", Svm::withGamma, Values.logarithmic(0.0001, 1));
        this.data = data;
        this.plain = Search.random(space, candidates, trace.seed());
        this.trace = trace;
        try (Session inline = Akkord.inline()) {
            this.entrants = plain.withHalving(Witnessed.FACTOR).entrants(data.in(inline));
        }
    }

    @Override
    public Graph graph(Session akkord) {
        return Graph.of(search(akkord, trace));
    }

    private Task<SearchResult> search(Session akkord, Trace left) {
        Dataset rows = data.in(akkord);
        List<Candidate> candidates = new ArrayList<>();
        for (Candidate each : plain.candidates()) {
            Learner witnessed = new Witnessed(candidates.size(), each.learner(), rows.count(), left);
            candidates.add(
                    new Candidate(each.title(), Prepare.steps(Prepare.scale()).then(witnessed)));
        }
        return Search.among(candidates).withHalving(Witnessed.FACTOR).run(rows);
    }

    @Override
    public boolean leavesTrace(String key) {
        return key.startsWith(TRIAL);
    }

    @Override
    public int numberOf(String key) {
        String[] words = key.split("-", -1);
        return Witnessed.number(Integer.parseInt(words[2]), entrants.size() + 1 - Integer.parseInt(words[1]));
    }

    @Override
    public int tasks() {
        return entrants.stream().mapToInt(each -> each).sum();
    }

    @Override
    public CompletionStage<Integer> recorded(GraphStatus status, GraphHandle<?> handle) {
        return handle.tasks().thenApply(all -> (int) all.stream()
                .filter(task -> task.state() == TaskStatus.State.COMPLETED && leavesTrace(task.key()))
                .count());
    }

    @Override
    public int pollMillis() {
        return 100;
    }

    /** Not only the winner: each score of each fold is that of a search without kills. */
    @Override
    public int wrong(Map<String, Object> outputs) {
        try (Session inline = Akkord.inline()) {
            SearchResult calm = inline.compute(search(inline, new Trace(trace.seed(), 0, "")));
            return calm.trials().equals(result(outputs).trials()) ? 0 : 1;
        }
    }

    @Override
    public void tell(Map<String, Object> outputs, Terminal terminal, Json report) {
        Trial best = result(outputs).best();
        terminal.say("a task is a trial, with a run for each of " + plain.folds() + " folds; candidates by round: "
                + entrants);
        result(outputs).toString().lines().forEach(terminal::say);
        report.put("data", data.toString()).put("winner", best.title()).put("accuracy", best.score());
    }

    private static SearchResult result(Map<String, Object> outputs) {
        return (SearchResult) Objects.requireNonNull(outputs.get("result"));
    }
}
