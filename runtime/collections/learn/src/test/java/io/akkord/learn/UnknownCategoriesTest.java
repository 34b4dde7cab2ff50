package io.akkord.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Rows;
import io.akkord.learn.evaluate.CrossValidation;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.evaluate.Metric;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.tree.Boosting;
import io.akkord.learn.tree.Forest;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class UnknownCategoriesTest {

    private final Session session = new InlineSession();

    static List<Learner> learners() {
        return List.of(
                Prepare.steps(Prepare.oneHot("plan")).then(LogisticRegression.ofCost(1)),
                Forest.ofTrees(3),
                Boosting.ofRounds(3));
    }

    private Dataset customers(String firstPlan) {
        String rows =
                "select if(i = 0, {0}, ['basic', 'plus'][1 + i % 2]) as plan, i % 2 = 0 as leaves from range(200) t(i)";
        return Datasets.in(session).of(Tables.in(session).sql(rows, firstPlan)).classes("leaves");
    }

    private static Rows plan(String name) {
        return new Rows(1, 0, new double[0], List.of(List.of(name)));
    }

    @ParameterizedTest
    @MethodSource("learners")
    void anUnknownCategoryIsRefusedUnlessTheModelAllowsIt(Learner learner, @TempDir Path folder) {
        Model fitted = session.compute(learner.fit(customers("basic")));
        Model strict = Models.load(Models.save(fitted, folder + "/strict"));
        Model lenient = Models.load(Models.save(Models.allowingUnknownCategories(fitted), folder + "/lenient"));

        assertThatThrownBy(() -> strict.predict(plan("Basic")))
                .hasMessageContainingAll("'Basic'", "('basic', 'plus')", "allowingUnknownCategories");
        assertThatThrownBy(() -> session.compute(Evaluation.of(strict, customers("Basic"))))
                .hasMessageContaining("'Basic'");
        assertThat(lenient.predict(plan("Basic")).count()).isOne();
        assertThat(folder.resolve("lenient/model.json")).content().doesNotContain("refuses-unknown");
    }

    @ParameterizedTest
    @MethodSource("learners")
    void aRareCategoryMayOccurInOneFoldOnly(Learner learner) {
        assertThat(session.compute(CrossValidation.of(learner, customers("family"), 2))
                        .mean(Metric.ACCURACY))
                .isGreaterThan(0.99);
    }

    @Test
    void onlyASplitMakesAnEvaluationAcceptUnknownCategories() {
        Model model = session.compute(Forest.ofTrees(3).fit(customers("basic")));
        Table other =
                Tables.in(session).sql("select i as day, 'Basic' as plan, i % 2 = 0 as leaves from range(20) t(i)");
        Dataset byTime = Datasets.in(session).of(other).times("day").classes("leaves");

        assertThat(List.of(
                        byTime, Datasets.in(session).of(other).classes("leaves").sample(0.5, 1)))
                .allSatisfy(test -> assertThatThrownBy(() -> session.compute(Evaluation.of(model, test)))
                        .hasMessageContaining("'Basic'"));
        assertThat(session.compute(Evaluation.of(model, byTime.split(0.5, 1).test()))
                        .count())
                .isEqualTo(10);
    }

    @Test
    void boostingTakesAMissingValueAndNewCategoriesOfItsValidation() {
        Model model = session.compute(
                Boosting.ofRounds(3).withValidation(customers("family")).fit(customers("basic")));

        assertThat(model.predict(plan("")).count()).isOne();
    }
}
