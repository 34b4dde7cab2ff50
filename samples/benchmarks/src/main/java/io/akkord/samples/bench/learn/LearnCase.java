package io.akkord.samples.bench.learn;

import io.akkord.learn.model.Learner;
import io.akkord.learn.network.Network;
import io.akkord.learn.svm.Svm;
import io.akkord.learn.tree.Boosting;
import io.akkord.learn.tree.Forest;
import java.util.List;

/**
 * What is fitted. The peers' script knows the same names.
 *
 * @param share of the rows that it is fitted to
 */
record LearnCase(String name, Learner learner, double share) {

    static List<LearnCase> all() {
        return List.of(
                new LearnCase("forest", Forest.ofTrees(100).withDepth(10), 1),
                new LearnCase("boosting", Boosting.ofRounds(100), 1),
                new LearnCase("svm", Svm.rbf(), 0.2),
                new LearnCase("network", Network.dense(64, 32).withEpochs(10), 1));
    }

    /** Of the folder with its rows. */
    String table() {
        return share == 1 ? "training" : name;
    }
}
