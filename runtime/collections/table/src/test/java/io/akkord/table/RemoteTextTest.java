package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Session;
import io.akkord.storage.internal.testkit.MockS3;
import io.akkord.table.format.CsvOptions;
import io.akkord.table.internal.statement.SqlSession;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemoteTextTest extends WithTables {
    private final Tables whole = Tables.in(session).onGuess(guess -> {});

    @Test
    void oneDayOfAYearTakesFewRequestsAlsoIfBadRowsAreCounted(@TempDir Path scratch) throws IOException {
        try (MockS3 bucket = new MockS3();
                Session threads = sessionWithThreads(scratch)) {
            Tables tables = Tables.in(threads).onGuess(guess -> {});
            for (int day = 1; day <= 365; day++) {
                bucket.put("sales/day=" + day + "/a.csv", "k,n\nx,1\ny\nz,2\n".getBytes(StandardCharsets.UTF_8));
            }
            bucket.delayEachRequest(Duration.ofMillis(30));
            Table sales = tables.csv(MockS3.BUCKET + "/sales", CsvOptions.DEFAULT.withIgnoreErrors(true));

            assertThat(sales.where("day = {0}", 100).count()).isEqualTo(2);
            assertThat(bucket.requests()).hasSizeLessThanOrEqualTo(20);
            assertThat(bucket.mostRequestsAtOnce()).isGreaterThan(1);
            assertThat(lines(tables.sql("select file, line from reject_errors")))
                    .containsExactly(MockS3.BUCKET + "/sales/day=100/a.csv 3");
        }
    }

    @Test
    void aLargeFileIsSampledByOneRequest() throws IOException {
        try (MockS3 bucket = new MockS3()) {
            for (String name : List.of("a", "b", "c")) {
                bucket.put(
                        "sales/" + name + ".csv",
                        ("k;n\n" + "one, or two|three;12345\n".repeat(40_000)).getBytes(StandardCharsets.UTF_8));
            }
            assertThat(whole.withPartitionBytes(100_000)
                            .csv(MockS3.BUCKET + "/sales")
                            .columns())
                    .containsExactly("k", "n");
            assertThat(bucket.requests())
                    .filteredOn(request -> request.key().endsWith(".csv"))
                    .hasSize(3);
        }
    }

    @Test
    void theInformationSchemaFailsIfTheFilesOfAViewCannotBeReachedButNotIfTheyAreGone() throws IOException {
        try (MockS3 bucket = new MockS3();
                SqlSession sql = new SqlSession(whole)) {
            sql.checkDefinitions(false);
            sql.execute("create view sales as from '" + MockS3.BUCKET + "/sales.csv'", List.of());
            assertThat(sql.query("from information_schema.columns", List.of()).count())
                    .isZero();

            bucket.put("sales.csv", "k,n\nx,1\n".getBytes(StandardCharsets.UTF_8));
            bucket.refuse(request -> true, 403, "AccessDenied");

            assertRefused(
                    () -> sql.query("from information_schema.columns", List.of())
                            .count(),
                    "columns of the view sales");
        }
    }
}
