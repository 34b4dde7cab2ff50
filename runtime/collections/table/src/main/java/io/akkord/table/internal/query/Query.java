package io.akkord.table.internal.query;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.plan.Adaptation;
import io.akkord.table.internal.plan.Planner;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.stage.Output;
import io.akkord.table.internal.stage.Plan;
import io.akkord.table.schema.Column;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A relation with its plan. */
public final class Query {
    private final Planner.Request request;
    private final Planner.Answer answer;
    private final Plan plan;
    private final Map<Integer, Relation.Computed> leaves;
    private final Optional<StageGraph> graph;
    private final List<SourceUse> sources;
    private final List<TableSource> scanned;
    private final List<Reading.Unrepeatable> unrepeatable;

    private Query(Definitions definitions, long partitionBytes, Planner.Answer answer) {
        this.request = definitions.request(partitionBytes);
        this.answer = answer;
        this.plan = answer.plan();
        this.sources = definitions.uses(answer);
        this.scanned = definitions.scanned();
        this.unrepeatable = definitions.unrepeatableIn(plan);
        this.leaves = definitions.leaves(answer);
        this.graph = adapts() ? Optional.empty() : Optional.of(new StageGraph(plan, definitions.bindings(), leaves));
    }

    /**
     * Has workers look at the sources and plan, and waits for that.
     *
     * @param partitionBytes see {@link TableSource#list}; a few hundred force exchanges between the smallest tables
     * @param name of the graph that plans; the same relation under the same name gets the same plan, and so the same tasks
     */
    public static Query plan(Session session, Relation relation, long partitionBytes, Optional<String> name) {
        return plan(session, relation, partitionBytes, name, false);
    }

    /** @param adapts whether {@link #run} may plan again with the real sizes of the first stages */
    public static Query plan(
            Session session, Relation relation, long partitionBytes, Optional<String> name, boolean adapts) {
        return plan(session, new Definitions(relation, false), partitionBytes, name, adapts);
    }

    static Query plan(
            Session session, Definitions definitions, long partitionBytes, Optional<String> name, boolean adapts) {
        Task<Planner.Answer> planning = definitions.planning(partitionBytes, adapts);
        return new Query(
                definitions,
                partitionBytes,
                name.isPresent() ? session.compute(name.get(), planning) : session.compute(planning));
    }

    public List<Column> columns() {
        return plan.result().columns();
    }

    /** The columns, what is expected of the rows, and what was guessed about all sources. */
    public TableFacts facts() {
        TableFacts result = plan.result();
        List<String> guesses = leaves.values().stream()
                .flatMap(leaf -> leaf.facts().guesses().stream())
                .distinct()
                .toList();
        return new TableFacts(result.label(), result.columns(), result.rows(), result.statistics(), true, guesses);
    }

    /** Sources, guesses, stages, expected rows and bytes, and SQL texts. */
    public String explain() {
        return new PlanText(plan, leaves, finalStages(), Map.of()).text();
    }

    /** As {@link #explain()}, for the plan that has run, with its real rows, bytes and times. */
    public String explain(Replanning.Analysis analysis) {
        return new PlanText(analysis.plan(), leaves, Integer.MAX_VALUE, analysis.profiles()).text();
    }

    /** Runs all stages to measure them, and drops the rows. */
    public Task<Replanning.Analysis> analysis() {
        return measured(Optional.empty());
    }

    /** Whether the later stages, and so the number of partitions, depend on what the first stages give. */
    public boolean adapts() {
        return answer.adaptation().isPresent();
    }

    /** The result of an action. */
    public <P, R> Task<R> run(Output<P, R> output) {
        return adapts() ? measured(Optional.of(output)) : output.of(partitions(output.sink()));
    }

    @SuppressWarnings("unchecked") // The output decides the type.
    private <R> Task<R> measured(Optional<Output<?, ?>> output) {
        return (Task<R>) Replanning.start(output, QueryContext.graph(request, answer, leaves), plan, finalStages());
    }

    private int finalStages() {
        return answer.adaptation()
                .map(Adaptation::finalStages)
                .orElse(plan.stages().size());
    }

    /** What a sink makes of each partition of the result, in the order of the rows. The query must not {@linkplain #adapts adapt}. */
    public <R> List<Task<R>> partitions(Sink<R> sink) {
        return graph.orElseThrow(() ->
                        new IllegalStateException("the partitions of an adaptive query are not known yet; use run"))
                .into(sink);
    }

    /** The listed sources, in the order of {@link #scanned}. */
    public List<SourceUse> sources() {
        return sources;
    }

    public List<TableSource> scanned() {
        return scanned;
    }

    List<Reading.Unrepeatable> unrepeatable() {
        return unrepeatable;
    }

    /** The labels of the databases that the query reads. */
    public List<String> databases() {
        return leaves.values().stream()
                .map(leaf -> leaf.facts().label())
                .filter(label -> label.startsWith("jdbc:"))
                .toList();
    }
}
