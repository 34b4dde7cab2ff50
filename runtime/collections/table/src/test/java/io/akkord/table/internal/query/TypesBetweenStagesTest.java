package io.akkord.table.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.table.internal.query.Oracle.Layout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypesBetweenStagesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "select x, variant_typeof(x) from (select i, i::hugeint::variant x from numbers order by i limit 2)",
                "select i, [{b: to_days(i), a: i}::variant] from numbers order by i desc",
                "select max(hash(i)::hugeint * 9223372036854775807) from numbers"
            })
    void aValueThatParquetLacksArrivesUnchanged(String sql) throws Exception {
        try (Oracle oracle = new Oracle()) {
            oracle.add("numbers", "FROM range(20) t(i)");
            assertThat(oracle.compare(sql, Layout.EXCHANGES, true)).doesNotContain("is one task");
        }
    }
}
