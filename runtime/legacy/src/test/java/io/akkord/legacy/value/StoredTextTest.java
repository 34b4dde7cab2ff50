package io.akkord.legacy.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import io.akkord.bag.internal.file.JsonDocuments;
import io.akkord.bag.internal.file.JsonLines;
import io.akkord.bag.internal.file.RecordType;
import io.akkord.bag.internal.file.TextLines;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.ValueCodec;
import io.akkord.formats.text.TextEncoding;
import io.akkord.formats.text.UnreadableText;
import io.akkord.legacy.Release;
import io.akkord.legacy.text.GuessedText;
import io.akkord.table.format.CsvOptions;
import io.akkord.table.format.JsonOptions;
import io.akkord.table.format.Option;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.FileSource;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.source.csv.CsvSource;
import io.akkord.table.internal.source.json.JsonSource;
import io.akkord.table.schema.TableException;
import java.io.CharConversionException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sources and partitions of text files mean in a graph of release 0.4 what they meant to that release. */
class StoredTextTest {

    private static final ValueCodec CODEC =
            new ValueCodec(AllowList.everything(), StoredTextTest.class.getClassLoader());
    private static final Optional<String> GUESSED = Optional.of(GuessedText.NAME);

    @TempDir
    private Path directory;

    @SuppressWarnings("unchecked") // A value comes back in its class.
    private static <T> T stored(T value) {
        return (T) Objects.requireNonNull(
                CODEC.decode(CODEC.forGraph(Release.V0_4.conventions()).encode(value)));
    }

    private List<String> file(String text, String charset) throws IOException {
        return List.of(
                Files.write(directory.resolve("rows"), text.getBytes(charset)).toString());
    }

    /** Returns an expression of the first column, where both the source and its partition were stored. */
    private static List<String> read(FileSource source, String value) throws IOException, SQLException {
        TableSource.Listing listing = stored(stored(source).listNow(1 << 20));
        try (Workspace workspace = Workspace.open()) {
            String rows = listing.partitions()
                    .getFirst()
                    .open(workspace, listing.facts().columns(), Set.of(0));
            return workspace.query("SELECT " + value + " FROM (" + rows + ")", row -> row.getString(1));
        }
    }

    private static TextEncoding guess(byte[] head) throws UnreadableText {
        return TextEncoding.of(head, GUESSED.map(TextEncoding::charsetNamed));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "windows-1252", "UTF-16LE", "UTF-16BE"})
    void aTableWithoutAnEncodingGuessesIt(String charset) throws IOException, SQLException {
        assertThat(read(CsvSource.of(file("name,id\nMüller €,1\n", charset), CsvOptions.DEFAULT), "#1"))
                .containsExactly("Müller €");
        assertThat(read(JsonSource.of(file("{\"name\": \"Müller €\"}\n", charset), JsonOptions.DEFAULT), "#1"))
                .containsExactly("Müller €");
    }

    @Test
    void aTableTrimsItsTextAndSkipsRowsOfNulls() throws IOException, SQLException {
        assertThat(read(CsvSource.of(file("name,id\n Ada ,1\n,\nBo,2\n", "UTF-8"), CsvOptions.DEFAULT), "#1"))
                .containsExactly("Ada", "Bo");
    }

    @Test
    void aFileOfAWebServerIsRefusedInsteadOfGuessedBecauseItsDeclaredCharsetIsNotRead() throws IOException {
        byte[] text = "name,id\nRīga,1\n".getBytes("windows-1257");
        Files.write(directory.resolve("rows.csv"), text);
        HttpServer server = SimpleFileServer.createFileServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                directory,
                SimpleFileServer.OutputLevel.NONE);
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/rows.csv";
            FileSource source = stored(CsvSource.of(List.of(url), CsvOptions.DEFAULT));

            assertThatThrownBy(() -> source.listNow(1 << 20))
                    .isInstanceOf(TableException.class)
                    .hasMessageContaining("its server may declare");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aSourceOfANewGraphDoesNotGuess() throws IOException {
        FileSource source = (FileSource) Objects.requireNonNull(CODEC.decode(
                CODEC.encode(CsvSource.of(file("name,id\nMüller,1\n", "windows-1252"), CsvOptions.DEFAULT))));

        assertThatThrownBy(() -> source.listNow(1 << 20))
                .isInstanceOf(TableException.class)
                .hasMessageContaining("is not UTF-8");
    }

    @Test
    void theOptionsThatWereStoredBesideASourceStillApply() throws IOException, SQLException {
        CsvOptions csv = CsvOptions.DEFAULT
                .withDelim("||")
                .withIgnoreErrors(true)
                .with(new Option("force_not_null", List.of("name")));
        JsonOptions json = JsonOptions.DEFAULT.with(new Option("records", List.of("false")));

        assertThat(read(CsvSource.of(file("name||id\nAda||1\n||2\nBob||3||4\nEve||5\n", "UTF-8"), csv), "#1"))
                .containsExactly("Ada", "", "Eve");
        assertThat(read(JsonSource.of(file("{\"name\": \"Ada\"}\n", "UTF-8"), json), "(#1).name"))
                .containsExactly("Ada");
    }

    @Test
    void aBagWithoutACharsetGuessesIt() {
        RecordType<String> type = RecordType.of(String.class);

        assertThat(stored(new TextLines(Optional.empty())).charset()).isEqualTo(GUESSED);
        assertThat(stored(new JsonLines<>(type, Optional.empty())).charset()).isEqualTo(GUESSED);
        assertThat(stored(new JsonDocuments<>(type, Optional.empty())).charset())
                .isEqualTo(GUESSED);
        assertThat(stored(new TextLines(Optional.of("IBM850"))).charset()).contains("IBM850");
    }

    @Test
    void aGuessLetsLargeFilesBeCut() throws UnreadableText {
        assertThat(guess("Müller".getBytes(UTF_8)).isUtf8()).isTrue();
        assertThat(guess("Müller".getBytes(ISO_8859_1)).extendsAscii()).isTrue();
        assertThat(guess(new byte[0]).isUtf8()).isTrue();
    }

    @Test
    void whatTheReleasesRefusedToGuessIsStillRefused() throws UnreadableText {
        byte[] utf8 = "Müller".getBytes(UTF_8);
        TextEncoding western = guess("Müller".getBytes(ISO_8859_1));

        assertThatThrownBy(() -> guess("Москва,1".getBytes(Charset.forName("windows-1251"))))
                .isInstanceOf(UnreadableText.class);
        assertThatThrownBy(() -> western.decode(utf8, 0, utf8.length))
                .isInstanceOf(CharConversionException.class)
                .hasMessage("character 2 is not windows-1252");
    }
}
