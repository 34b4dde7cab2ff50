package io.akkord.samples.tables;

import static io.akkord.table.Exprs.col;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.samples.tables.BestSellers.Best;
import io.akkord.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class TableProgramsTest {
    private static final int HALTED = 137;
    private static final long ROWS = 40;

    record Item(long n) {}

    @TempDir
    Path directory;

    /** Writes squares into a folder; with the property {@code halt} it dies halfway. */
    public static void main(String[] arguments) {
        Path directory = Path.of(arguments[0]);
        try (Session akkord = Akkord.local(directory.resolve("journal"))) {
            Tables tables = Tables.in(akkord).withPartitionBytes(50);
            tables.of(LongStream.range(0, ROWS).mapToObj(Item::new).toList())
                    .where(col("n").ge(1))
                    .with(
                            "n",
                            tables.function(Long.class, Long.class, TableProgramsTest::square)
                                    .apply(col("n")))
                    .named("squares")
                    .write()
                    .parquet(directory.resolve("out").toString());
        }
    }

    static long square(long n) {
        if (n == ROWS / 2 && Boolean.getBoolean("halt")) {
            Runtime.getRuntime().halt(HALTED);
        }
        return n * n;
    }

    @Test
    void aProgramThatDiesLeavesNoFolderAndGoesOnUnderItsName() throws Exception {
        Path log = directory.resolve("log");
        Process first = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xlog:disable",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:MetaspaceSize=256m",
                        "-Dhalt=true",
                        "-cp",
                        System.getProperty("java.class.path"),
                        TableProgramsTest.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(first.waitFor()).as(Files.readString(log)).isEqualTo(HALTED);
        } finally {
            first.destroyForcibly();
        }
        assertThat(directory.resolve("out")).doesNotExist();

        main(new String[] {directory.toString()});

        try (Session akkord = Akkord.inline()) {
            assertThat(Tables.in(akkord)
                            .parquet(directory.resolve("out").toString())
                            .toList(Long.class))
                    .isEqualTo(LongStream.range(1, ROWS).mapToObj(n -> n * n).toList());
        }
    }

    @Test
    void theBestSellersAreFoundAcrossFiles() throws IOException {
        Files.writeString(
                directory.resolve("a.csv"), "city,item,price,amount\nUlm,tea,2.5,2\nUlm,cake,6,1\nBonn,cake,4,1\n");
        Files.writeString(directory.resolve("b.csv"), "city,item,price,amount\nUlm,tea,2.5,1\n");
        try (Session akkord = Akkord.inline()) {
            assertThat(BestSellers.run(akkord, "best", directory + "/*.csv"))
                    .containsExactly(new Best("Bonn", "cake", 4), new Best("Ulm", "tea", 7.5));
        }
    }
}
