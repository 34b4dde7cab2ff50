package io.akkord.samples.sweeps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.akkord.TestSession;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.Recorded;
import io.akkord.image.Images;
import io.akkord.image.raster.ImageException;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays a workflow that has read something that changes. */
class RecordedReadsTest {

    static final class Workflow {
        final IntFunction<Object> reading;
        final List<Object> seen = new ArrayList<>();

        /** @param reading is given the number of the try */
        Workflow(IntFunction<Object> reading) {
            this.reading = reading;
        }

        boolean run() throws IOException {
            seen.add(reading.apply(seen.size()));
            Session.current().compute(Task.call(Math::negateExact, 1).effect());
            if (seen.size() == 1) {
                throw new IOException("the disk is full");
            }
            return true;
        }
    }

    @TempDir
    Path folder;

    private static List<Object> seenByBothTries(IntFunction<Object> reading) {
        try (TestSession session = TestSession.start()) {
            return seenByBothTries(session, reading);
        }
    }

    private static List<Object> seenByBothTries(TestSession session, IntFunction<Object> reading) {
        Workflow workflow = new Workflow(reading);
        session.withInstance("workflow", workflow)
                .compute(Task.call(workflow::run).impure().withRetry(RetryPolicy.tries(2)));
        return workflow.seen;
    }

    @Test
    void aListingThatIsLargerThanACallIsRecorded() {
        List<Object> seen =
                seenByBothTries(attempt -> Recorded.value("the listing", () -> (attempt + ".png").repeat(200_000)));

        assertThat(seen.get(1).equals(seen.get(0))).isTrue();
    }

    @Test
    void aValueThatIsTooLargeToRecordIsReadAgainAndMustBeTheSame() {
        assertThat(seenByBothTries(attempt -> Recorded.value("the model", () -> new byte[5 << 20]).length))
                .containsExactly(5 << 20, 5 << 20);
        assertThat(seenByBothTries(attempt ->
                                catchThrowable(() -> Recorded.value("the model", () -> new byte[(5 << 20) + attempt])))
                        .get(1))
                .asString()
                .contains("the model changed after an earlier attempt");
    }

    @Test
    void aReplayIsRefusedImagesThatHaveArrivedSince() {
        List<Object> seen = seenByBothTries(attempt -> {
            try {
                if (attempt == 1) {
                    Files.createFile(folder.resolve("late.png"));
                }
                return Images.files(folder.toString());
            } catch (ImageException none) {
                return "none";
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });

        assertThat(seen).containsExactly("none", "none");
    }

    @Test
    void anErrorOfTheStoreIsNotRecorded() {
        List<Object> seen = seenByBothTries(attempt -> {
            try {
                return Recorded.value("the listing", () -> {
                    if (attempt == 0) {
                        throw new UncheckedIOException(new IOException("the store does not answer"));
                    }
                    return "listed";
                });
            } catch (UncheckedIOException unknown) {
                return "unknown";
            }
        });

        assertThat(seen).containsExactly("unknown", "listed");
    }

    @Test
    void aTableThatOutlivesATryIsAskedForItsSchemaInEachTry() throws IOException {
        Path file = Files.writeString(folder.resolve("first.csv"), "a,b\n1,2\n");
        try (TestSession session = TestSession.start()) {
            Table asked = Tables.in(session).csv(file.toString());
            Table fresh = Tables.in(session).csv(file.toString());
            asked.schema();

            // The second table stands for the same field of a bean in a new process.
            assertThat(seenByBothTries(
                            session,
                            attempt -> (attempt == 0 ? asked : fresh).schema().size()))
                    .containsExactly(2, 2);
        }
    }
}
