package io.akkord.table.internal.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.akkord.table.internal.source.parquet.ParquetSource;
import io.akkord.table.internal.source.thrift.Thrift;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.SchemaElement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Files that would end a worker are refused before they have taken much memory. */
@Timeout(60)
class LimitsTest extends WithFiles {
    private static final int MEGABYTE = 1 << 20;

    @Test
    void twoHundredThousandColumnsAreRefused() throws Exception {
        assertRefusedCheaply(csv(wide("c%d") + "\n" + wide("%d")), "a.csv, row 1", "more than 10000 columns");
        Files.delete(folder.resolve("a.csv"));
        assertRefusedCheaply(json("{" + wide("\"c%d\": 1") + "}"), "a.json, row 1", "more than 10000 columns");
    }

    @Test
    void aRowOfAHundredMegabytesOfCsvIsRefused() throws Exception {
        TableSource source = csv("a,b\n" + "1,x\n".repeat(30_000) + "2,\"");
        appendHundredMegabytes("a.csv", "\"\n3,y\n");

        assertRefusedCheaply(source, "a.csv, row 30002", "longer than 2097152 bytes", "max_line_size");
    }

    @Test
    void aRowOfAHundredMegabytesOfJsonIsRefused() throws Exception {
        TableSource source = json("{\"a\": \"x\"}\n{\"a\": \"");
        appendHundredMegabytes("a.json", "\"}\n");

        assertRefusedCheaply(source, "a.json, row 2", "longer than 16777216 bytes", "max_line_size");
    }

    @Test
    void aLongRowIsReadIfTheLimitIsRaised() throws Exception {
        String text = "x\n".repeat(2 * MEGABYTE);

        assertThat(Sources.rows(
                        Sources.list(csv("a\n\"" + text + "\"\ny\n", CSV.withMaxLineSize(5 * MEGABYTE)), MEGABYTE)))
                .map(String::length)
                .containsExactly(text.length(), 1);
    }

    @Test
    void jsonThatIsNestedTenThousandDeepIsRefused() throws Exception {
        assertRefusedCheaply(json("{\"a\":".repeat(10_000) + 1 + "}".repeat(10_000)), "a.json, row 1", "64 deep");
        assertRefusedCheaply(json("[".repeat(10_000) + "]".repeat(10_000)), "a.json, row 1", "64 deep");
    }

    @Test
    void parquetThatIsNestedTenThousandDeepOrIsTooWideIsRefusedFromTheFooter() throws Exception {
        List<SchemaElement> wide = IntStream.rangeClosed(0, 200_000)
                .mapToObj(i -> element(i == 0 ? 200_000 : 0))
                .toList();

        assertRefused(parquet(Collections.nCopies(10_000, element(1))), "a.parquet", "64 deep");
        assertRefused(parquet(wide), "a.parquet", "more than 10000 columns");
    }

    @Test
    void aFooterThatClaimsAHugeListOrNestsWithoutEndIsDamaged() throws Exception {
        // The schema as a list of two billion structs, and an unknown field with a struct in each struct.
        assertRefused(parquet(HexFormat.of().parseHex("29fcffffffff07")), "a.parquet", "is damaged");
        assertRefused(parquet(HexFormat.of().parseHex("fc".repeat(200_000))), "a.parquet", "is damaged");
    }

    private static String wide(String form) {
        return IntStream.range(0, 200_000)
                .mapToObj(i -> form.replace("%d", String.valueOf(i)))
                .collect(Collectors.joining(","));
    }

    private void appendHundredMegabytes(String name, String end) throws IOException {
        byte[] megabyte = "x".repeat(MEGABYTE).getBytes(StandardCharsets.UTF_8);
        try (OutputStream out = Files.newOutputStream(folder.resolve(name), StandardOpenOption.APPEND)) {
            for (int i = 0; i < 100; i++) {
                out.write(megabyte);
            }
            out.write(end.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static SchemaElement element(int children) {
        return new SchemaElement("a").setNum_children(children);
    }

    private TableSource parquet(List<SchemaElement> schema) throws IOException {
        return parquet(Thrift.toBytes(new FileMetaData(1, schema, 0, List.of())));
    }

    private TableSource parquet(byte[] footer) throws IOException {
        byte[] magic = "PAR1".getBytes(StandardCharsets.UTF_8);

        ByteBuffer file = ByteBuffer.allocate(footer.length + 12).order(ByteOrder.LITTLE_ENDIAN);
        file.put(magic).put(footer).putInt(footer.length).put(magic);
        return new ParquetSource(write("a.parquet", file.array()).toString());
    }

    /** All happens in this thread, which counts even what is garbage at once. */
    private static void assertRefusedCheaply(TableSource source, String... words) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        assertThatThrownBy(() -> Sources.rows(((FileSource) source).listNow(Sources.WHOLE)))
                .isInstanceOf(TableException.class)
                .hasMessageContainingAll(words);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(90L * MEGABYTE);
    }
}
