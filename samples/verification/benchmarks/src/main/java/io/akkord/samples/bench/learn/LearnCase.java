package io.akkord.samples.bench.learn;

import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.model.Learner;
import io.akkord.learn.network.Network;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.prepare.Steps;
import io.akkord.learn.svm.Svm;
import io.akkord.learn.tree.Boosting;
import io.akkord.learn.tree.Forest;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Says what is fitted to which table. The peers' script knows the same names.
 *
 * @param learner makes the learner for a seed
 */
record LearnCase(String name, LearnTable table, LongFunction<Learner> learner) {

    static List<LearnCase> all() {
        Forest forest = Forest.ofTrees(100);
        Boosting boosting = Boosting.ofRounds(100);
        Learner logistic = LogisticRegression.ofCost(1);
        Steps oneHot = Prepare.steps(Prepare.oneHot("zip"));
        Steps tfIdf = Prepare.steps(Prepare.tfIdf("text"));
        return List.of(
                new LearnCase("forest", LearnTable.CLOUDS, forest.withDepth(10)::withSeed),
                new LearnCase("boosting", LearnTable.CLOUDS, boosting::withSeed),
                new LearnCase("svm", LearnTable.FEW_CLOUDS, Svm.rbf()::withSeed),
                new LearnCase(
                        "network", LearnTable.CLOUDS, Network.dense(64, 32).withEpochs(10)::withSeed),
                new LearnCase("deep-forest", LearnTable.LETTERS, forest::withSeed),
                new LearnCase("rare-forest", LearnTable.PAYMENTS, forest::withSeed),
                new LearnCase("rare-boosting", LearnTable.PAYMENTS, boosting::withSeed),
                new LearnCase("category-boosting", LearnTable.CUSTOMERS, boosting::withSeed),
                new LearnCase("one-hot-boosting", LearnTable.CUSTOMERS, seed -> oneHot.then(boosting.withSeed(seed))),
                new LearnCase("one-hot-logistic", LearnTable.CUSTOMERS, seed -> oneHot.then(logistic)),
                new LearnCase("text-forest", LearnTable.MESSAGES, seed -> tfIdf.then(forest.withSeed(seed))),
                new LearnCase("text-boosting", LearnTable.MESSAGES, seed -> tfIdf.then(boosting.withSeed(seed))),
                new LearnCase("text-logistic", LearnTable.MESSAGES, seed -> tfIdf.then(logistic)));
    }
}
