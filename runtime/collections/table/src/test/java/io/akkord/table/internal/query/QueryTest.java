package io.akkord.table.internal.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Graph;
import io.akkord.api.GraphOptions;
import io.akkord.api.Task;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.query.Oracle.Layout;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueryTest {
    /** Of the two tables below, only the small one fits a task. */
    private static final Layout LAYOUT = new Layout(4, 4000, 0, true);

    private static final Layout WIDE = new Layout(17, 1, 0, false);

    private static Oracle oracle;

    @BeforeAll
    static void makeTables() throws Exception {
        oracle = new Oracle();
        oracle.add("large", "SELECT i, i * 7919 % 1000 k, if(i % 2 = 0, 0, i) skewed FROM range(2000) t(i)");
        oracle.add("small", "SELECT i k, -i v FROM range(10) t(i)");
    }

    @AfterAll
    static void close() throws Exception {
        oracle.close();
    }

    @Test
    void aSmallSideOfAJoinGoesToEachTaskOfTheLargeOne() throws Exception {
        assertThat(oracle.compare("from small join large using (k)", LAYOUT, false))
                .contains("stage 1: 4 tasks", "all of small", "a partition of large")
                .doesNotContain("stage 2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "from (from large where k = 19) a left join large b on a.i = b.skewed",
                "from (from large where k in (0, 19)) a anti join large b on a.i = b.skewed and a.k < b.i",
                "from (from large where k = 0) a left join large b on nullif(a.i, 0) is not distinct from nullif(b.skewed, 0)"
            })
    void theKeysOfAFewLeftRowsSieveTheRightOnesBeforeTheyTravel(String sql) throws Exception {
        assertThat(oracle.compare(sql, LAYOUT, false)).contains("SEMI JOIN");
    }

    @Test
    void rowsThatMetForAJoinStayForGroupsAndWindowsByItsKey() throws Exception {
        String plan = oracle.compare(
                "select b.k, a.skewed, sum(count(*)) over (partition by b.k) from large a join large b on a.i = b.k group by 1, 2",
                LAYOUT,
                false);
        assertThat(plan).contains("a bucket of stage 1", "a bucket of stage 2").doesNotContain("stage 4");
    }

    @Test
    void groupsAreReducedBeforeTheyTravel() throws Exception {
        String plan = oracle.compare("select skewed, avg(i) from large group by 1", LAYOUT, false);
        assertThat(plan.substring(0, plan.indexOf("stage 2:")))
                .contains("exchanged", "GROUP BY")
                .doesNotContain("\"k#");
    }

    @Test
    void aSortGivesItsTasksEqualSharesHoweverManyTheyAre() throws Exception {
        Layout wide = new Layout(17, 1, 0, true);
        List<List<String>> partitions =
                oracle.partitions(oracle.plan(oracle.select("select i from large order by i desc", wide), wide));
        assertThat(partitions).hasSize(34).allSatisfy(rows -> assertThat(rows).hasSizeBetween(50, 70));
        assertThat(partitions.stream().flatMap(List::stream))
                .isEqualTo(IntStream.range(0, 2000)
                        .mapToObj(i -> "[" + (1999 - i) + "]")
                        .toList());
    }

    @Test
    void rowsThatAreOnlyCountedAreNotSorted() throws Exception {
        assertThat(oracle.compare("select count(*) from (from large order by k)", LAYOUT, true))
                .doesNotContain("ORDER BY");
    }

    @Test
    void onlyWhatCouldComeOutDifferentlyIsKeptDurably() throws Exception {
        assertThat(isImpure("select k, i + 1 from large")).isFalse();
        assertThat(isImpure("from large limit 3")).isFalse();
        assertThat(isImpure("select k, sum(i), avg(i) from large group by k")).isFalse();
        assertThat(isImpure("select k, sum(i / 3) from large group by k")).isTrue();
        assertThat(isImpure("select k, stddev(i) from large group by k")).isTrue();
        assertThat(isImpure("select k, random() from large")).isTrue();
        assertThat(isImpure("select k, first(i) from large group by k")).isTrue();
    }

    private static boolean isImpure(String sql) throws Exception {
        return oracle.fixedPlan(sql, LAYOUT)
                .partitions(new Oracle.Texts())
                .get(0)
                .options()
                .impure();
    }

    @Test
    void theLeastAndGreatestValuesOfEachTypePassAnExchangeUnchanged() throws Exception {
        oracle.add(
                "extremes",
                "SELECT * EXCLUDE (medium_enum, large_enum, empty_struct) REPLACE (hugeint // 2 AS hugeint) FROM test_all_types()");
        assertThat(oracle.compare("from extremes order by tinyint desc", Layout.EXCHANGES, true))
                .doesNotContain("is one task");
    }

    @Test
    void aWideSortGivesEachTaskOneRangeOfTheKeys() throws Exception {
        String sql = "select nullif(skewed, 0) s, i from large order by s desc nulls first, i";
        Query query = oracle.plan(oracle.select(sql, WIDE), WIDE);
        List<List<String>> ranges = oracle.partitions(query);
        assertThat(ranges).hasSize(34).allSatisfy(range -> assertThat(range).hasSizeBetween(57, 61));
        assertThat(ranges.stream().flatMap(List::stream))
                .containsExactlyElementsOf(oracle.rows(oracle.plan(oracle.select(sql, Layout.WHOLE), Layout.WHOLE)));
    }

    @Test
    void aTaskReadsTwoWideExchanges() throws Exception {
        assertThat(oracle.compare("from large a full join large b on a.k = b.skewed", WIDE, false))
                .contains("exchanged in 32 buckets");
    }

    @Test
    void aWideExchangeScattersItsRows() throws Exception {
        Query query = oracle.fixedPlan("select distinct k from large", WIDE);

        assertThat(stored(query)).contains("Scatter").doesNotContain("stage.Buckets");
    }

    private static String stored(Query query) {
        ValueCodec codec = new ValueCodec(AllowList.everything(), QueryTest.class.getClassLoader());
        Graph graph = Graph.of(Task.gather(query.partitions(new Oracle.Texts())));
        GraphCompiler compiler = new GraphCompiler(new OperationEncoder(codec), GraphOptions.DEFAULT);
        return new String(SegmentCodec.encode(compiler.extend(graph.outputs())), StandardCharsets.ISO_8859_1);
    }

    @Test
    void namesAndTextsStayWhatTheyAre() throws Exception {
        oracle.add("odd", "SELECT i \"a\"\"; --\", '%s''$1' \"bucket#2\", i % 2 \"ä\nb.c\" FROM range(5) t(i)");
        assertThat(oracle.compare("select *, '' e, 'x''\n\\' from odd order by 3, 1 -- end", Layout.EXCHANGES, true))
                .doesNotContain("is one task");
    }

    @Test
    void aLongChainOfSelectsIsOneStage() throws Exception {
        Relation chain = oracle.select("select k from small", LAYOUT);
        for (int i = 0; i < 100; i++) {
            chain = new Relation.Select("select k + 1 k from t where k <> 1", Map.of("t", chain), List.of());
        }
        Query query = oracle.plan(chain, LAYOUT);
        assertThat(query.explain()).contains("stage 1: 4 tasks").doesNotContain("stage 2");
        assertThat(oracle.rows(query)).hasSize(8).startsWith("[102]");
    }

    @Test
    void hundredsOfColumnsAreSorted() throws Exception {
        oracle.add("broad", "SELECT " + Sql.list(300, i -> "i + " + i) + " FROM range(4) t(i)");
        assertThat(oracle.compare("from broad order by 1 desc", Layout.BROADCASTS, true))
                .doesNotContain("is one task");
    }

    @Test
    void aQueryOfEachPartitionSeesItsRowsAndItsNumber() throws Exception {
        Relation firsts = new Relation.EachPartition(
                "select getvariable('partition') p, i from input limit 1",
                oracle.select("from large where i > 7", LAYOUT));
        Relation last = new Relation.Select("from t where p <> 1", Map.of("t", firsts), List.of());
        assertThat(oracle.rows(oracle.plan(last, LAYOUT))).containsExactly("[0, 8]", "[2, 1000]", "[3, 1500]");
    }

    @Test
    void aSubqueryThatStandsForAValueFailsIfItsRowsLieInSeveralPartitions() throws Exception {
        for (String condition : List.of("large.k = 5", "large.k = small.k")) {
            Query query = oracle.plan(
                    oracle.select("select (select i from large where " + condition + ") from small", LAYOUT), LAYOUT);
            assertThatThrownBy(() -> oracle.rows(query)).hasMessageContaining("More than one row");
        }
    }
}
