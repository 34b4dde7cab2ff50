package io.akkord.learn;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.svm.LinearSvm;
import io.akkord.learn.svm.Svm;
import io.akkord.learn.tree.Boosting;
import io.akkord.learn.tree.Forest;
import org.junit.jupiter.api.Test;

class ShardSizeTest {

    private static final long BYTES = 1 << 20;

    @Test
    void shardBytesAndPileBytesAreTheSameSetting() {
        Boosting boosting = Boosting.ofRounds(3);
        assertThat(boosting.withShardBytes(BYTES))
                .isEqualTo(boosting.withPileBytes(BYTES))
                .isNotEqualTo(boosting);
        Forest forest = Forest.ofTrees(3);
        assertThat(forest.withShardBytes(BYTES)).isNotEqualTo(forest);
        LinearSvm svm = LinearSvm.ofCost(1);
        assertThat(svm.withShardBytes(BYTES)).isNotEqualTo(svm);
        LogisticRegression logistic = LogisticRegression.ofCost(1);
        assertThat(logistic.withShardBytes(BYTES))
                .isEqualTo(logistic.withPileBytes(BYTES))
                .isNotEqualTo(logistic);
    }

    @Test
    void shardRowsAndPileRowsAreTheSameSetting() {
        Svm svm = Svm.rbf();
        assertThat(svm.withShardRows(1_000)).isEqualTo(svm.withPileRows(1_000)).isNotEqualTo(svm);
    }
}
