package io.akkord.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphRejectedException;
import io.akkord.storage.Storage;
import io.akkord.table.JavaFunction;
import io.akkord.table.Row;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.format.DeltaCommit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A query over a Delta table to which another writer commits meanwhile, and a merge into one. */
final class LakePrograms {
    private static final String CREATE = """
            {"protocol":{"minReaderVersion":1,"minWriterVersion":2}}
            {"metaData":{"id":"t","format":{"provider":"parquet","options":{}},"partitionColumns":[],"configuration":{},\
            "schemaString":"{\\"type\\":\\"struct\\",\\"fields\\":[{\\"name\\":\\"n\\",\\"type\\":\\"long\\",\\"nullable\\":true,\\"metadata\\":{}}]}"}}
            """;
    private static final String ADD =
            "{\"add\":{\"path\":\"%s\",\"partitionValues\":{},\"size\":%d,\"modificationTime\":1,\"dataChange\":true}}\n";

    private LakePrograms() {}

    static void changingTable(Run run) throws IOException {
        Gate gate = run.gate();
        Tables tables = Tables.in(run.session());
        Path folder = gate.file("delta");
        if (!run.isRestart()) {
            Path first = folder.resolve("a.parquet");
            tables.sql("FROM range(10) t(n)").write().file(first.toString());
            Files.copy(first, folder.resolve("b.parquet"));
            commit(
                    gate,
                    0,
                    CREATE
                            + ADD.formatted("a.parquet", Files.size(first))
                            + ADD.formatted("b.parquet", Files.size(first)));
        }
        JavaFunction held = tables.function(Long.class, Long.class, n -> {
            commit(gate, 1, "{\"remove\":{\"path\":\"b.parquet\",\"dataChange\":true}}\n");
            return gate.holdIf(n == 0, n);
        });
        Table table = tables.delta(folder.toString());

        try {
            List<Row> total = tables.sql("SELECT sum({1}(n))::BIGINT FROM {0}", table, held)
                    .named(run.name())
                    .rows();
            assertThat(total.get(0).values()).containsExactly(90L);
        } catch (GraphRejectedException outdated) {
            // The restarted cluster may finish the job before the program asks for it again.
            assertThat(run.isRestart()).isTrue();
            assertThat(outdated).hasMessageContaining("b.parquet is gone");
        }
        assertThat(table.count()).isEqualTo(10);
    }

    static void merge(Run run) {
        Gate gate = run.gate();
        Tables tables = Tables.in(run.session());
        String url = gate.file("merged").toString();
        tables.sql("SELECT n, 0::BIGINT AS total FROM range(10) t(n)")
                .named(run.name() + "-first")
                .write()
                .delta(url);
        JavaFunction held = tables.function(Long.class, Long.class, n -> gate.holdIf(n == 5, n));

        DeltaCommit commit = tables.sql("SELECT n, {0}(n) AS total FROM range(5, 15) t(n)", held)
                .named(run.name())
                .write()
                .merge("n")
                .delta(url);

        assertThat(commit.version()).isEqualTo(1);
        assertThat(tables.sql("SELECT count(*), sum(total)::BIGINT FROM {0}", tables.delta(url))
                        .rows()
                        .get(0)
                        .values())
                .containsExactly(15L, 95L);
    }

    private static void commit(Gate gate, int version, String actions) throws IOException {
        Storage.unguarded()
                .createIfAbsent(
                        gate.file("delta") + "/_delta_log/%020d.json".formatted(version),
                        Storage.Content.of(actions.getBytes(StandardCharsets.UTF_8)));
    }
}
