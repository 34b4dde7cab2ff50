package io.akkord.table.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.table.internal.query.Oracle.Layout;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EmptySidesTest {
    @ParameterizedTest
    @ValueSource(strings = {"right", "full"})
    void anOuterAsOfJoinAnswersWhenABucketOrAFilterLeavesNoLeftRow(String kind) throws Exception {
        String join = " t asof " + kind + " join quotes q on t.k = q.k and t.s >= q.s";
        try (Oracle oracle = new Oracle()) {
            oracle.add("trades", "SELECT 0::BIGINT k, nullif(i, 9) - 3 s FROM range(100) t(i)");
            oracle.add("quotes", "SELECT nullif(i % 8, 7) k, i s FROM range(100) t(i)");
            String filtered = "select count(*), count(t.s) from (from trades where hash(s) = 1)" + join;
            for (Layout layout : List.of(Layout.WHOLE, Layout.EXCHANGES)) {
                assertThat(oracle.compare("from trades" + join, layout, false)).doesNotContain("is one task");
                assertThat(oracle.rows(oracle.plan(oracle.select(filtered, layout), layout)))
                        .containsExactly("[100, 0]");
            }
        }
    }
}
