package io.akkord.table.internal.delta;

import static io.akkord.table.internal.delta.files.LogListing.prefix;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.storage.internal.testkit.PythonScript;
import io.akkord.storage.internal.testkit.Warnings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

class DeltaStatisticsTest extends WithDeltaTable {

    private JsonNode statisticsOf(int version) throws IOException {
        String add = Files.readAllLines(folder.resolve("_delta_log/" + prefix(version) + ".json"))
                .getLast();
        return TableDefinition.parse(TableDefinition.parse(add).at("/add/stats").asText());
    }

    @Test
    void aRowGroupOfNullsOrALongTextCostsNoBounds() throws IOException {
        tables.withPartitionBytes(1 << 30)
                .sql(
                        "SELECT i, CASE WHEN i < 1000 THEN i END AS early, repeat('你好世界', 30) AS text,"
                                + " CASE WHEN i % 2 = 0 THEN {'a': CASE WHEN i % 4 = 0 THEN i END} END AS s FROM range(300000) t(i)")
                .write()
                .delta(folder.toString());

        JsonNode statistics = statisticsOf(0);
        String start = "你好世界".repeat(8);
        assertThat(statistics.path("minValues"))
                .hasToString("{\"i\":0,\"early\":0,\"text\":\"" + start + "\",\"s\":{\"a\":0}}");
        assertThat(statistics.path("maxValues"))
                .hasToString("{\"i\":299999,\"early\":999,\"text\":\"" + start
                        + Character.toString(Character.MAX_CODE_POINT) + "\",\"s\":{\"a\":299996}}");
        assertThat(statistics.path("nullCount"))
                .hasToString("{\"i\":0,\"early\":299000,\"text\":0,\"s\":{\"a\":225000}}");
    }

    @Test
    void theColumnsThatATableNamesGetStatisticsUnderTheirPhysicalNames() throws IOException {
        commit(
                PROTOCOL.formatted("columnMapping"),
                metadata(
                        "'delta.columnMapping.mode':'name','delta.columnMapping.maxColumnId':'3','delta.dataSkippingNumIndexedCols':'1',"
                                + "'delta.dataSkippingStatsColumns':'\\u0060b,c\\u0060, S.y'",
                        field("a", "long", 1),
                        field("b,c", "long", 2)));

        tables.sql("SELECT 1 AS a, 2 AS \"b,c\", {'x': 3, 'y': 4} AS s")
                .write()
                .append()
                .mergeSchema()
                .delta(folder.toString());

        assertThat(statisticsOf(1).path("minValues").toString())
                .matches("\\{\"p2\":2,\"col-[^\"]*\":\\{\"col-[^\"]*\":4}}");
    }

    @Test
    void deltalakeFindsEveryRowAfterCheckpointsWithStructsAndAnExpiredLog() throws Exception {
        PythonScript python = new PythonScript("AKKORD_PYTHON", Assumptions::abort);
        for (String name : python.run("skip_delta.py", "create", folder)) {
            String table = folder + "/" + name;
            assertThat(Warnings.during(() -> {
                        for (int i = 1; i <= 5; i++) {
                            tables.sql(
                                            ("SELECT %d AS id, 0.1::FLOAT AS ratio, 12345678901234567890.12345678%1$d AS amount,"
                                                            + " TIMESTAMPTZ '2026-01-0%1$d 10:00:00.0005+00' AS time, 'n%1$d' AS name, {'zip': %1$d} AS home, DATE '2026-01-0%1$d' AS day")
                                                    .formatted(i))
                                    .write()
                                    .append()
                                    .delta(table);
                        }
                    }))
                    .isEmpty();
            for (String condition : List.of(
                    "id = 1",
                    "amount = 12345678901234567890.123456781",
                    "time = '2026-01-01 10:00:00.0005+00'",
                    "name = 'n1' AND ratio = 0.1::FLOAT")) {
                assertThat(tables.delta(table).where(condition).count())
                        .as(condition)
                        .isEqualTo(1);
            }
        }

        assertThat(python.run("skip_delta.py", "check", folder))
                .containsExactly(
                        "named: log from 4, no structs, JSON, finds [1, 1, 1]",
                        "structs: log from 4, ids [0, 1, 2, 3, 4], 12345678901234567890.123456781, 2026-01-01, JSON, finds [1, 1, 1]",
                        "only-structs: log from 4, ids [0, 1, 2, 3, 4], 12345678901234567890.123456781, 2026-01-01, no JSON, finds [1, 1, 1]");
    }
}
