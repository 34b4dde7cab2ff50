package io.akkord.table.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Parts;
import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.table.internal.plan.Planner;
import io.akkord.table.internal.query.Oracle.Layout;
import io.akkord.table.internal.query.Replanning.Analysis;
import io.akkord.table.internal.stage.Input;
import io.akkord.table.internal.stage.Stage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdaptivePlansTest {
    /** A task should get about 2,500 rows of two numbers. */
    private static final Layout LAYOUT = new Layout(8, 80_000, 0, true);

    /** Each term is expected to keep a tenth of the rows, and keeps all. */
    private static final String UNDERESTIMATED = "(from users where k * 0 = 0 and v * 0 = 0 and (k + v) * 0 = 0)";

    private static final String OVERESTIMATED = "(from users where sign(k // 5) <> 1)";

    private static Oracle oracle;

    @BeforeAll
    static void makeTables() throws Exception {
        oracle = new Oracle();
        oracle.add(
                "events", "SELECT i, CASE WHEN i % 2 = 0 THEN 7 WHEN i % 101 > 0 THEN i END k FROM range(16000) t(i)");
        oracle.add("bursts", "SELECT i, if(i < 8000, NULL, i) k FROM range(16000) t(i)");
        oracle.add("users", "SELECT i k, -i v FROM range(12000) t(i)");
    }

    @AfterAll
    static void close() throws Exception {
        oracle.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "events e join users u",
                "events e left join users u",
                "bursts e left join users u",
                "users u right join events e"
            })
    void aHotKeyIsSplitSoThatNoTaskGetsTwiceTheMedian(String join) throws Exception {
        String sql = "from " + join + " on e.k = u.k";
        oracle.compare(sql, LAYOUT, false);

        assertThat(oracle.analyze(sql, LAYOUT).profiles().values())
                .allSatisfy(stage -> assertThat(stage.rowsRead().largest())
                        .isLessThanOrEqualTo(2 * stage.rowsRead().median()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "from users u left join events e on e.k = u.k",
                "from events e full join users u on e.k = u.k",
                "from users u full join bursts e on e.k is not distinct from nullif(u.k, 3)",
                "from users u anti join events e on e.k = u.k",
                "from users u semi join events e on e.k = u.k"
            })
    void aHotKeyIsAlsoSplitWhereTheOtherSideMustKnowWhetherItHasAPartner(String sql) throws Exception {
        oracle.compare(sql, LAYOUT, false);

        assertThat(oracle.analyze(sql, LAYOUT).profiles().values())
                .allSatisfy(stage -> assertThat(stage.rowsRead().largest()).isLessThan(8000));
    }

    @Test
    void aSideThatIsAThousandTimesLargerThanExpectedIsNotBroadcast() throws Exception {
        String sql = "from events e join " + UNDERESTIMATED + " u on e.i = u.k";

        assertThat(oracle.compare(sql, LAYOUT, false)).contains("about 12 rows", "is all of stage 1");
        assertThat(shares(oracle.analyze(sql, LAYOUT))).doesNotContain(Input.Share.ALL);
    }

    @Test
    void aSideThatTurnsOutSmallIsBroadcastAndTheOtherStays() throws Exception {
        String sql = "from events e join " + OVERESTIMATED + " u on e.i = u.k";

        assertThat(oracle.compare(sql, LAYOUT, false)).doesNotContain("is all of");
        assertThat(last(oracle.analyze(sql, LAYOUT)).inputs())
                .extracting(Input::share)
                .containsExactlyInAnyOrder(Input.Share.PARTITION, Input.Share.ALL);
    }

    @Test
    void narrowPartitionsShareTheHashTableOfABroadcastJoin() throws Exception {
        String sql = "select e.i, r.range from events e left join range(50) r on e.i = r.range";

        assertThat(oracle.compare(sql, LAYOUT, false)).contains("one or more partitions");
        assertThat(last(oracle.analyze(sql, LAYOUT)).tasks()).isEqualTo(2);
    }

    @Test
    void theRealSizeDecidesTheNumberOfPartitions() throws Exception {
        assertThat(groupingTasks(OVERESTIMATED)).isOne();
        assertThat(groupingTasks(UNDERESTIMATED)).isEqualTo(4);
        assertThat(groupingTasks(
                        "(select k * 10 + unnest(range(10)) k, v from users where k < 3000000 and v < 1 or k = 1)"))
                .isGreaterThan(16);
    }

    private static int groupingTasks(String rows) throws Exception {
        String sql = "select k, sum(v) from " + rows + " group by k";
        oracle.compare(sql, LAYOUT, false);
        return last(oracle.analyze(sql, LAYOUT)).tasks();
    }

    @Test
    void aSideWithFewButWideRowsIsNotBroadcast() throws Exception {
        String wide = "(select k, max(repeat(md5(k::text), 100)) t from users where k % 50 = 0 group by k)";

        assertThat(last(oracle.analyze("from events e join " + wide + " u on e.i = u.k", LAYOUT))
                        .inputs())
                .extracting(Input::share)
                .containsOnly(Input.Share.BUCKET);
    }

    @Test
    void allStagesSeeTheTimeOfTheFirstPlan() throws Exception {
        String sql = "select bool_and(t = now()) from (select k, max(now() + to_days(v * 0)) t from " + UNDERESTIMATED
                + " group by k)";
        Query query = oracle.plan(oracle.select(sql, LAYOUT), LAYOUT);

        assertThat(query.adapts()).isTrue();
        assertThat(oracle.rows(query)).containsExactly("[true]");
    }

    @Test
    void aQueryWhoseRowsCannotBeManyIsPlannedOnce() throws Exception {
        String sql = "select v, count(*) from users where k > 5 group by v order by v";

        assertThat(oracle.plan(oracle.select(sql, Layout.BROADCASTS), Layout.BROADCASTS)
                        .adapts())
                .isFalse();
    }

    @Test
    void aQueryWhoseFirstStagesAnotherBuildHasPlannedStartsAgain() throws Exception {
        Definitions definitions =
                new Definitions(oracle.select("select count(distinct v) from " + UNDERESTIMATED, LAYOUT), false);
        Planner.Answer answer = Planner.planAdaptively(definitions.request(LAYOUT.partitionBytes()), List.of());
        MeasuredGraph graph =
                QueryContext.graph(definitions.request(LAYOUT.partitionBytes()), answer, definitions.leaves(answer));
        Replanning foreign = new Replanning(
                Optional.of(new Oracle.AllTexts(new Oracle.Texts())),
                List.of("another stage"),
                List.of(),
                Map.of(),
                Map.of());

        try (Session session = new InlineSession()) {
            assertThat(session.compute(Parts.flatMap(foreign, graph.sources()))).isEqualTo(List.of(List.of("[12000]")));
        }
    }

    private static Stage last(Analysis analysis) {
        return analysis.plan().stages().get(analysis.plan().stages().size() - 1);
    }

    private static List<Input.Share> shares(Analysis analysis) {
        return analysis.plan().stages().stream()
                .flatMap(stage -> stage.inputs().stream())
                .map(Input::share)
                .toList();
    }
}
