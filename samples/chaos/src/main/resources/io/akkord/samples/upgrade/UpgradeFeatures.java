package load;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.learn.Datasets;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.model.Model;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.time.Duration;

/** Runs a saga, a query and a training, whose tasks depend on the cluster version. It fails if a result is wrong. */
public final class UpgradeFeatures {

    private UpgradeFeatures() {}

    public static String step(String name) {
        return name;
    }

    /** @param arguments the prefix for the names of its graphs */
    public static void main(String[] arguments) {
        try (Session akkord = Akkord.connect()) {
            // A client of 0.3 assumes the oldest version if its first submission has to wait for the connection.
            akkord.graphs().toCompletableFuture().join();

            Task<String> saga = Task.call(UpgradeFeatures::step, "charged")
                    .effect()
                    .flatMap(charged -> Task.awaiting("shipped", String.class).within(Duration.ofMillis(100)))
                    .recover(RuntimeException.class, late -> Task.call(UpgradeFeatures::step, "refunded").effect());
            require("the saga", akkord.compute(arguments[0] + "-saga", saga), "refunded");

            Tables tables = Tables.in(akkord);
            require("the query", tables.sql("select i % 7, sum(i) from range(1000) t(i) group by 1").count(), 7L);

            Table points = tables.sql("select i % 2 * 4 + i / 200 as x, i % 2 as kind from range(200) t(i)");
            Dataset data = Datasets.in(akkord).of(points).classes("kind");
            Model model = akkord.compute(arguments[0] + "-training", LogisticRegression.ofCost(1).fit(data));
            require("the training", akkord.compute(Evaluation.of(model, data)).accuracy(), 1.0);
        }
    }

    private static void require(String what, Object found, Object expected) {
        if (!found.equals(expected)) {
            throw new IllegalStateException(what + " gave " + found + " instead of " + expected);
        }
    }
}
