package io.akkord.execution.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.OperationRefusedException;
import io.akkord.api.Parts;
import io.akkord.api.Task;
import io.akkord.api.TypeCodec;
import io.akkord.core.graph.Conventions;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.allow.NotAllowedException;
import io.akkord.execution.inline.InlineSession;
import io.akkord.execution.value.layout.Classless;
import io.akkord.execution.value.type.UndecodableException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.SimpleDateFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TypeCodecTest {

    private static final Conventions LENIENT = Conventions.LENIENT;

    @TempDir
    Path directory;

    public static class Formats implements TypeCodec<SimpleDateFormat, String> {
        @Override
        public Class<SimpleDateFormat> type() {
            return SimpleDateFormat.class;
        }

        @Override
        public String encode(SimpleDateFormat value) {
            if (value.toPattern().isEmpty()) {
                throw new IllegalStateException("no pattern");
            }
            return value.toPattern();
        }

        @Override
        public SimpleDateFormat decode(String stored) {
            return format(stored);
        }
    }

    public static final class OtherFormats extends Formats {}

    record Column(String name, SimpleDateFormat format) {}

    static final class Report {
        SimpleDateFormat format = format("dd");
    }

    private static SimpleDateFormat format(String pattern) {
        return new SimpleDateFormat(pattern, Locale.ROOT);
    }

    private ClassLoader registering(String... codecs) throws IOException {
        Path root = Files.createTempDirectory(directory, "classes");
        Path services = Files.createDirectories(root.resolve("META-INF/services"));
        Files.write(services.resolve(TypeCodec.class.getName()), List.of(codecs));
        return new URLClassLoader(new URL[] {root.toUri().toURL()}, getClass().getClassLoader());
    }

    private ValueCodec codec(String... codecs) throws IOException {
        return new ValueCodec(AllowList.everything(), registering(codecs)).forGraph(Conventions.DEFAULT);
    }

    @Test
    void aCodecReachesValuesInsideOthers() throws IOException {
        ValueCodec codec = codec(Formats.class.getName());
        Set<Column> columns = Set.of(new Column("a", format("yyyy")), new Column("b", format("MM")));
        Report report = new Report();
        report.format = format("HH");

        assertThat(codec.decode(codec.encode(columns))).isEqualTo(columns);
        assertThat(((Parts<?>) codec.copy(Parts.of(List.of(columns)))).toList()).isEqualTo(List.of(columns));
        assertThat(((Report) codec.copy(report)).format).isEqualTo(format("HH"));
    }

    @Test
    void argumentsCapturedValuesAndResultsOfTasksUseTheCodec() throws IOException {
        SimpleDateFormat captured = format("MM");
        try (InlineSession session = new InlineSession(registering(Formats.class.getName()))) {
            Task<SimpleDateFormat> joined = Task.call(
                    (SimpleDateFormat given) -> format(given.toPattern() + captured.toPattern()), format("yyyy"));

            assertThat(session.compute(joined)).isEqualTo(format("yyyyMM"));
        }
    }

    @Test
    void aProcessWithoutTheCodecWaitsForItAndCanStillShowTheValue() throws IOException {
        byte[] bytes = codec(Formats.class.getName()).encode(format("yyyy"));
        ValueCodec without = codec();

        assertThatThrownBy(() -> without.decode(bytes))
                .matches(UndecodableException::dependsOnCode)
                .hasMessageContainingAll("java.text.SimpleDateFormat", "META-INF/services/io.akkord.api.TypeCodec");
        assertThat(without.decodeWithoutClasses(bytes)).isEqualTo(new Classless("java.text.SimpleDateFormat", "yyyy"));
    }

    @Test
    void theClassOfACodecHasToBeAllowed() throws IOException {
        ValueCodec codec = new ValueCodec(AllowList.of(List.of()), registering(Formats.class.getName()));

        assertThatThrownBy(() -> codec.decode(codec.encode(format("yyyy")))).isInstanceOf(NotAllowedException.class);
    }

    @Test
    void aCodecThatFailsIsMissingOrHasARivalIsNamed() {
        assertThatThrownBy(() -> codec(Formats.class.getName()).encode(new Column("a", format(""))))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContainingAll(".format", "no pattern");
        assertThatThrownBy(() -> codec("example.Missing").encode(format("yyyy")))
                .hasMessageContaining("example.Missing");
        assertThatThrownBy(() -> codec(Formats.class.getName(), OtherFormats.class.getName())
                        .encode(format("yyyy")))
                .hasMessageContainingAll("$Formats", "$OtherFormats");
    }

    @Test
    void anOlderGraphGetsNoNewFormat() {
        assertThatThrownBy(
                        () -> codec(Formats.class.getName()).forGraph(LENIENT).encode(format("yyyy")))
                .hasMessageContaining("submit a new graph");
    }
}
