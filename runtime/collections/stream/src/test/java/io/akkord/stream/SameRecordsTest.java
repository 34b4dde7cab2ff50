package io.akkord.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.akkord.bag.Bags;
import io.akkord.storage.Compression;
import io.akkord.stream.file.Folder;
import io.akkord.stream.table.CsvFiles;
import io.akkord.table.Tables;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** However a file was saved, tables, bags and streams give the same records, or name the same cause. */
class SameRecordsTest extends StreamFixture {

    public record Sale(String city, double netPrice, LocalDate day, Instant soldAt, Optional<String> couponCode) {}

    private static final List<Sale> SALES = List.of(
            new Sale(
                    "Köln",
                    1234.5,
                    LocalDate.of(2019, 2, 13),
                    Instant.parse("2019-02-13T10:30:00Z"),
                    Optional.of("5 €")),
            new Sale(
                    "Besançon",
                    0.25,
                    LocalDate.of(2019, 2, 14),
                    Instant.parse("2019-02-14T11:00:00Z"),
                    Optional.empty()));
    private static final String CSV = """
            city,net_price,day,sold_at,coupon_code
            Köln,1234.5,2019-02-13,2019-02-13T10:30:00Z,5 €
            Besançon,0.25,2019-02-14,2019-02-14T11:00:00Z,
            """;
    private static final String JSON = """
            {"city":"Köln","net_price":1234.5,"day":"2019-02-13","sold_at":"2019-02-13T10:30:00Z","coupon_code":"5 €"}
            {"city":"Besançon","net_price":0.25,"day":"2019-02-14","sold_at":"2019-02-14T11:00:00Z"}
            """;

    interface Saving {
        byte[] save(String text) throws IOException;
    }

    private final Tables tables = Tables.in(session);
    private final Bags bags = Bags.in(session);

    static Stream<Named<Saving>> waysThatKeepTheLines() {
        return Stream.of(
                edited("CRLF", text -> text.replace("\n", "\r\n")),
                edited("CR", text -> text.replace('\n', '\r')),
                edited("no last line end", String::strip),
                edited("byte order mark", text -> "\uFEFF" + text),
                encoded("UTF-16"),
                encoded("X-UTF-32LE-BOM"),
                Named.of("gzip", text -> compressed(Compression.GZIP, text.getBytes(UTF_8))),
                Named.of("zstd of UTF-16", text -> compressed(Compression.ZSTD, text.getBytes("UTF-16"))),
                Named.of("zip", text -> zipped("sales", text)));
    }

    static Stream<Named<Saving>> otherSpellings() {
        return Stream.of(
                edited("empty lines", text -> text.replace("\n", "\n\n")),
                edited(
                        "names as people write them",
                        text -> text.replace("coupon_code", "Coupon Code").replace("city", "CITY")),
                edited("times with an offset", text -> text.replace("T10:30:00Z", " 12:30:00+02:00")),
                edited("German dates", text -> text.replaceAll("2019-02-(..)(?!T)", "$1.02.2019")),
                edited("American dates", text -> text.replaceAll("2019-02-(..)(?!T)", "2/$1/2019")),
                edited("trailing commas", text -> text.replace("}", ",}")),
                edited(
                        "a German spreadsheet with a title",
                        text -> text.equals(CSV)
                                ? "Sales;;;;\n\n" + text.replace(',', ';').replace('.', ',')
                                : text));
    }

    /** Each is named by the words that all errors must have. */
    static Stream<Named<Saving>> causes() {
        return Stream.of(
                Named.of("is not UTF-8", text -> text.replace("Köln", "Rīga").getBytes("windows-1257")),
                Named.of("UTF-16 without a byte order mark", text -> text.getBytes("UTF-16LE")),
                Named.of("a tar archive", text -> compressed(Compression.GZIP, tarred(text))),
                Named.of("an Excel workbook", text -> zipped("[Content_Types].xml", text)),
                Named.of("truncated", text -> Arrays.copyOf(compressed(Compression.GZIP, text.getBytes(UTF_8)), 40)),
                edited("an Arrow or Feather file", text -> "ARROW1\0\0" + text),
                edited("an ORC file", text -> "ORC\n\6" + text),
                edited("the day before the month", text -> text.replaceAll("2019-02-1(.)(?!T)", "02/0$1/2019")));
    }

    @ParameterizedTest
    @MethodSource({"waysThatKeepTheLines", "otherSpellings"})
    void allGiveTheSameRecords(Saving saving) throws IOException {
        readers(saving)
                .forEach((name, reader) -> assertThat(reader.get()).as(name).isEqualTo(SALES));
    }

    @ParameterizedTest
    @MethodSource("waysThatKeepTheLines")
    void bagsAndStreamsGiveTheSameLines(Saving saving) throws IOException {
        String folder = save(saving.save(CSV));

        assertThat(all(streams.text(Folder.of(folder)), TO_THE_END))
                .isEqualTo(bags.lines(folder).toList())
                .isEqualTo(CSV.lines().toList());
    }

    @TestFactory
    Stream<DynamicTest> allNameTheSameCause() {
        return causes().map(cause -> DynamicTest.dynamicTest(
                cause.getName(),
                () -> readers(cause.getPayload())
                        .forEach((name, reader) ->
                                assertThatThrownBy(reader::get, name).as(name).hasMessageContaining(cause.getName()))));
    }

    @Test
    void aDecoderOfTheUserStillGetsTheStoredBytes() throws IOException {
        Folder folder = Folder.of(save("Łódź\n".getBytes("windows-1250")));

        assertThat(all(
                        streams.read(folder, bytes -> new String(bytes, "windows-1250"), city -> Instant.EPOCH),
                        TO_THE_END))
                .containsExactly("Łódź");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ETag", "No-Version"})
    void theCharsetOfAWebServerDecidesNothing(String header) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] text =
                    "city\nŁódź\n".getBytes(exchange.getRequestURI().getPath().substring(1));
            exchange.getResponseHeaders().add("Content-Type", "text/csv; charset=\"windows-1250\"");
            exchange.getResponseHeaders().add(header, "\"1\"");
            exchange.sendResponseHeaders(200, text.length);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(text);
            }
        });
        server.start();
        try {
            String site = "http://localhost:" + server.getAddress().getPort();
            String url = site + "/UTF-8";
            assertThat(tables.csv(url).toBag(String.class).toList()).containsExactly("Łódź");
            assertThat(all(streams.text(CsvFiles.in(url)), TO_THE_END)).containsExactly("{\"city\":\"Łódź\"}");
            assertThat(bags.lines(url).toList()).containsExactly("city", "Łódź");
            assertThatThrownBy(() -> bags.lines(site + "/windows-1250").toList())
                    .hasMessageContaining("is not UTF-8 at line 2");
        } finally {
            server.stop(0);
        }
    }

    private Map<String, Supplier<List<?>>> readers(Saving saving) throws IOException {
        String csv = save(saving.save(CSV));
        String json = save(saving.save(JSON));
        return Map.of(
                "CSV in a table and its bag",
                        () -> tables.csv(csv).toBag(Sale.class).toList(),
                "CSV in a stream", () -> all(streams.json(CsvFiles.in(csv), Sale.class, Sale::soldAt), TO_THE_END),
                "JSON in a table", () -> tables.json(json).toBag(Sale.class).toList(),
                "JSON Lines in a bag",
                        () -> bags.withPartitionBytes(100)
                                .jsonLines(json, Sale.class)
                                .toList(),
                "JSON in a bag", () -> bags.json(json, Sale.class).toList(),
                "JSON in a stream", () -> all(streams.json(Folder.of(json), Sale.class, Sale::soldAt), TO_THE_END));
    }

    private String save(byte[] bytes) throws IOException {
        return Files.write(Files.createTempDirectory(directory, "in").resolve("sales"), bytes)
                .getParent()
                .toString();
    }

    private static Named<Saving> edited(String name, UnaryOperator<String> edit) {
        return Named.of(name, text -> edit.apply(text).getBytes(UTF_8));
    }

    private static Named<Saving> encoded(String charset) {
        return Named.of(charset, text -> text.getBytes(charset));
    }

    private static byte[] compressed(Compression kind, byte[] plain) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = kind.compress(bytes)) {
            out.write(plain);
        }
        return bytes.toByteArray();
    }

    private static byte[] zipped(String name, String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(bytes)) {
            out.putNextEntry(new ZipEntry(name));
            out.write(text.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    private static byte[] tarred(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream out = new TarArchiveOutputStream(bytes)) {
            TarArchiveEntry entry = new TarArchiveEntry("sales");
            entry.setSize(text.getBytes(UTF_8).length);
            out.putArchiveEntry(entry);
            out.write(text.getBytes(UTF_8));
            out.closeArchiveEntry();
        }
        return bytes.toByteArray();
    }
}
