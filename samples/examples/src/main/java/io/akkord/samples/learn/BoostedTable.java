package io.akkord.samples.learn;

import io.akkord.api.Session;
import io.akkord.learn.Datasets;
import io.akkord.learn.Models;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Split;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.model.Model;
import io.akkord.learn.tree.Boosting;
import io.akkord.table.Tables;

/** Learns the classes in one column of a CSV file from all others, by boosted trees. */
public final class BoostedTable {

    private BoostedTable() {}

    /** Saves the model, and tells how it does on a fifth of the rows that it has not seen. A run that was killed goes on under its name. */
    public static Evaluation run(Session akkord, String name, String file, String label, String folder) {
        Dataset data = Datasets.in(akkord)
                .named(name + ".data")
                .of(Tables.in(akkord).csv(file))
                .classes(label);
        Split split = data.split(0.2, 1);

        Model model = akkord.compute(name, Boosting.ofRounds(100).fit(split.training()));

        Models.replace(model, folder);
        return akkord.compute(Evaluation.of(model, split.test()));
    }
}
