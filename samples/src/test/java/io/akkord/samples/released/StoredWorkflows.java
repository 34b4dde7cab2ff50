package io.akkord.samples.released;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import io.akkord.array.Chunks;
import io.akkord.array.Create;
import io.akkord.array.DType;
import io.akkord.bag.Bags;
import io.akkord.learn.Datasets;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Rows;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.tree.Boosting;
import io.akkord.learn.tree.Forest;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Workflows that have called a library, run a step with its answer, and wait. Release 0.4 has run {@link #main}, and its
 * {@code journal export} has made the files in {@code stored-workflows}. Never change the calls.
 */
public final class StoredWorkflows {

    static final List<String> KINDS = List.of("entity", "table", "bag", "array", "logistic", "forest", "boosting");

    private StoredWorkflows() {}

    /** The state of an entity. */
    public static final class Account {
        private long cents;

        public long book(long amount) {
            cents += amount;
            return cents;
        }
    }

    /** A row of the table. */
    public record Point(double x, String side) {}

    @Step("report")
    public static String report(String answer) {
        return answer;
    }

    @Workflow("calls-a-library")
    public static String run(String kind) {
        Session session = Session.current();
        session.compute(Task.call(StoredWorkflows::report, String.valueOf(answer(session, kind))));
        return session.compute(Task.awaiting("go", String.class));
    }

    private static Object answer(Session session, String kind) {
        return switch (kind) {
            case "entity" -> session.entity("account", Account::new).callOnce("first", Account::book, 100L);
            case "table" -> points(session).count();
            case "bag" ->
                Bags.in(session)
                        .of(List.of(1, 2, 3, 4))
                        .map(Integer::bitCount)
                        .distinct()
                        .count();
            case "array" ->
                Create.full(Chunks.regular(new long[] {4, 4}, 2), DType.INT, 7)
                        .sum()
                        .compute(session);
            case "logistic" -> fit(session, LogisticRegression.ofCost(10).withShardBytes(4 << 20));
            case "forest" -> fit(session, Forest.ofTrees(2).withLeaves(4));
            default -> fit(session, Boosting.ofRounds(2).withStretch(1).withEarlyStopping(1));
        };
    }

    private static Table points(Session session) {
        return Tables.in(session)
                .of(
                        IntStream.range(0, 100)
                                .mapToObj(i -> new Point(i / 100.0, i < 50 ? "low" : "high"))
                                .toList(),
                        Point.class);
    }

    private static String fit(Session session, Learner learner) {
        Dataset data = Datasets.in(session).of(points(session)).classes("side");
        Model model = session.compute(learner.fit(data));
        // The model is an argument, so its stored form counts too.
        return session.compute(Task.call(StoredWorkflows::predict, model).effect());
    }

    public static String predict(Model model) {
        return model.predict(Rows.of(new double[] {0.9})).label(0);
    }

    /** Starts the workflows with a journal in this directory. */
    public static void main(String[] args) {
        try (Session session = Akkord.local(Path.of(args[0]))) {
            KINDS.forEach(kind -> session.submit(kind, Task.call(StoredWorkflows::run, kind)));
            IO.readln("Press Enter when all workflows wait: ");
        }
    }
}
