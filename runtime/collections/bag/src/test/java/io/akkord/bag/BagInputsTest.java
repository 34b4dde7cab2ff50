package io.akkord.bag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bag has the input that its program means, also when a name is used again. */
class BagInputsTest {
    @TempDir
    Path directory;

    @AutoClose
    private final Session session = new InlineSession();

    private final Bags bags = Bags.in(session);

    @Test
    void anotherFunctionIsRefusedByItsName() {
        assertThat(bags.of(List.of(2)).map(Math::incrementExact).named("job").toList())
                .containsExactly(3);

        assertThat(bags.of(List.of(2)).map(Math::incrementExact).named("job").toList())
                .containsExactly(3);
        assertThatThrownBy(() -> bags.of(List.of(2))
                        .map(Math::decrementExact)
                        .named("job")
                        .toList())
                .hasMessageContainingAll("Math.decrementExact", "is new");
    }

    @Test
    void aNewOrChangedInputFileIsRefusedByItsName() throws IOException {
        Path first = Files.writeString(directory.resolve("a.txt"), "x\n");
        Actions<String> job = bags.lines(directory.toString()).named("job");
        assertThat(job.count()).isOne();

        Path second = Files.writeString(directory.resolve("b.txt"), "y\n");
        assertThatThrownBy(job::count).hasMessageContaining("b.txt is new");
        Files.delete(second);
        Files.writeString(first, "x\ny\n");
        assertThatThrownBy(job::count).hasMessageContaining("a.txt has changed");
    }

    @Test
    void aWriteWhoseOutputIsGoneIsRefused() throws IOException {
        Actions<String> job = bags.of(List.of("x")).named("job");
        Output output = Output.text(directory.resolve("out").toString());
        assertThat(job.write(output)).isEqualTo(job.write(output));

        Files.move(directory.resolve("out"), directory.resolve("gone"));

        assertThatThrownBy(() -> job.write(output)).hasMessageContaining("have changed or are gone");
    }

    @Test
    void aBagHasTheRecordsAsTheyWereWhenItWasMade() {
        int[] record = {1};
        Bag<Integer> bag = bags.of(List.of(record)).map(values -> values[0]);
        record[0] = 2;

        assertThat(bag.toList()).containsExactly(1);
    }

    @Test
    void aHiddenFileThatLooksLikeDataIsRefusedUntilThePatternDecides() throws IOException {
        Files.writeString(directory.resolve("jan.txt"), "x\n");
        Files.writeString(directory.resolve("_feb.txt"), "y\n");

        assertThatThrownBy(() -> bags.lines(directory.toString()).count())
                .hasMessageContaining("_feb.txt looks like data");
        assertThat(bags.lines(directory + "/{*,_*}").count()).isEqualTo(2);
        assertThat(bags.lines(directory + "/[!_]*").count()).isOne();
    }
}
