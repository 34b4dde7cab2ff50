package io.akkord.samples.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.AllCommands;
import io.akkord.cluster.settings.SettingsPage;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.naming.StableNames;
import io.akkord.execution.operation.OperationResolver;
import io.akkord.execution.value.ValueCodec;
import io.akkord.legacy.value.EarlierValues;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Guards the two promises: programs of the latest release keep working, and the graphs that any release has stored are read. */
class ReleasedTest {

    private static final ClassLoader LOADER = ReleasedTest.class.getClassLoader();
    private static final StableNames NAMES = new StableNames(LOADER);
    private static final ReleasedList OPERATIONS = new ReleasedList("operations");

    @Test
    void whatProgramsImportIsThere() throws IOException {
        new ReleasedList("classes").check(PublicSurface.lines(), "users' programs");
    }

    @Test
    void commandsAndTheirFlagsAreThere() throws IOException {
        new ReleasedList("commands").check(AllCommands.lines(), "scripts");
    }

    @Test
    void settingsAndTheirDefaultsAreThere() throws IOException {
        new ReleasedList("settings")
                .check(
                        SettingsPage.rows().stream()
                                .map(row -> row.key() + " = " + row.defaultValue())
                                .toList(),
                        "users' configurations");
    }

    @Test
    void constantsThatAreStoredAsNumbersKeepThem() throws IOException, ReflectiveOperationException {
        new ReleasedList("numbers").check(StoredNumbers.lines(), "stored graphs");
    }

    @Test
    void recordsOfTheLibrariesKeepTheirComponentsUnlessTheyAreConverted() throws IOException, ClassNotFoundException {
        ReleasedList values = new ReleasedList("values");
        Set<String> readable = new HashSet<>(StoredOperations.values(StoredOperations.lines()));
        Shapes shapes = new Shapes();
        for (String line : values.lines()) {
            String name = line.split(" ")[0];
            if (EarlierValues.converts(name)) {
                readable.add(line);
            } else {
                shapes.with(Class.forName(NAMES.present(name), false, LOADER));
            }
        }
        readable.addAll(shapes.lines());
        values.check(readable, "stored graphs");
    }

    @TestFactory
    Stream<DynamicTest> everyStoredOperationIsFoundWhateverTheBuild() throws IOException {

        AllowList allowed = AllowList.of(List.of("io.akkord.**"));
        OperationResolver resolver = new OperationResolver(allowed, LOADER, new ValueCodec(allowed, LOADER));
        return OPERATIONS.lines().stream()
                .map(line -> DynamicTest.dynamicTest(line, () -> {
                    OperationSpec stored = StoredOperations.stored(line);
                    assertThat(resolver.resolve(stored).spec()).isEqualTo(stored);
                    assertThat(resolver.presentFingerprint(stored)).isZero();
                }));
    }
}
