package io.akkord.samples.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.AllCommands;
import io.akkord.cluster.settings.SettingsPage;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationResolver;
import io.akkord.execution.value.ValueCodec;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** A release is kept: programs, scripts, settings and stored graphs of one work in every later one. */
class ReleasedTest {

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
    void operationsOfTheLibrariesKeepTheirNamesAndWhatTheyTake() throws IOException {
        // One that is not submitted any longer still has to be found.
        Set<String> all = new HashSet<>(OPERATIONS.lines());
        all.addAll(StoredOperations.lines());
        OPERATIONS.check(all, "stored graphs");
        new ReleasedList("values").check(StoredOperations.values(OPERATIONS.lines()), "stored graphs");
    }

    @TestFactory
    Stream<DynamicTest> everyStoredOperationIsFoundWhateverTheBuild() throws IOException {
        ClassLoader loader = ReleasedTest.class.getClassLoader();
        AllowList allowed = AllowList.of(List.of("io.akkord.**"));
        OperationResolver resolver = new OperationResolver(allowed, loader, new ValueCodec(allowed, loader));
        return OPERATIONS.lines().stream()
                .map(line -> DynamicTest.dynamicTest(line, () -> {
                    OperationSpec stored = StoredOperations.stored(line);
                    assertThat(resolver.resolve(stored).spec()).isEqualTo(stored);
                    assertThat(resolver.presentFingerprint(stored)).isZero();
                }));
    }
}
