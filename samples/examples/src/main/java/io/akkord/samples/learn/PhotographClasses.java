package io.akkord.samples.learn;

import io.akkord.api.Session;
import io.akkord.image.feature.Feature;
import io.akkord.learn.Datasets;
import io.akkord.learn.Models;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Split;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.tree.Forest;

/** Learns to tell photographs apart by their colours and edges, with a forest. Each class is a folder. */
public final class PhotographClasses {

    private PhotographClasses() {}

    /** Saves the model, which takes images, and tells how it does on a fifth of them. A run that was killed goes on under its name. */
    public static Evaluation run(Session akkord, String name, String photographs, String folder) {
        Dataset data = Datasets.in(akkord)
                .named(name + ".data")
                .images(photographs, 64, 64)
                .classes();
        Split split = data.split(0.2, 1);
        Learner learner = Prepare.steps(Prepare.imageFeatures(new Feature.Histogram(16), new Feature.Hog(16, 2, 9)))
                .then(Forest.ofTrees(100));

        Model model = akkord.compute(name, learner.fit(split.training()));

        Models.replace(model, folder);
        return akkord.compute(Evaluation.of(model, split.test()));
    }
}
