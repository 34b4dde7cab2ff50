package io.akkord.stream.internal.points;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.internal.Surroundings;
import io.akkord.storage.internal.testkit.InScope;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.file.Folder;
import io.akkord.stream.internal.IncarnationIds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectorPointsTest extends Surroundings {
    private final List<String> events = new ArrayList<>();

    @RegisterExtension
    final InScope scope = new InScope(this::bind);

    @Override
    public boolean await(CompletionStage<?> stage, Duration limit) {
        throw new AssertionError("nothing should wait");
    }

    @Override
    protected void before(String resource, String action, boolean isWrite) {
        events.add(resource + ": " + action);
    }

    @Override
    protected void afterWrite(String resource, String action) {
        events.add("written");
    }

    @ParameterizedTest
    @CsvSource({
        "'', the sink of payments",
        "_large, the sink large of payments",
        "-aside, the sink for the dead letters of payments"
    })
    void eachSinkIsAResourceWhoseNameLacksTheRandomId(String output, String resource) throws Exception {
        Sink<String> sink = (batch, records) -> events.addAll(records);

        ConnectorPoints.write(sink, new BatchId("payments-" + IncarnationIds.next() + output, 3), List.of("record"));

        assertThat(events).containsExactly(resource + ": writing batch 3", "record", "written");
    }

    @Test
    void aSourceIsNamedWithoutItsTemporaryDirectory(@TempDir Path directory) throws IOException {
        ConnectorPoints.survey(Folder.of(directory + "/in"), List::of);

        assertThat(events).containsExactly("the source folder in: looking for new records");
    }
}
