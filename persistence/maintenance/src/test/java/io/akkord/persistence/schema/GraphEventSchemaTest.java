package io.akkord.persistence.schema;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphStatus;
import io.akkord.api.Schedule;
import io.akkord.core.message.Failure;
import io.akkord.core.protocol.SealedTypes;
import io.akkord.core.supervisor.event.GraphEvent;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class GraphEventSchemaTest {

    private final EventSchema<GraphEvent> schema = GraphEventSchema.INSTANCE;

    @Test
    void everyEventComesBack() {
        for (GraphEvent event : SampleEvents.graph()) {
            GraphEvent back = schema.decode(schema.encode(event));
            assertThat(back).usingRecursiveComparison().isEqualTo(event);
        }
    }

    @Test
    void everyEventOfTheCoreHasATypeAndASample() {
        List<String> types = SealedTypes.records(GraphEvent.class).stream()
                .map(Class::getSimpleName)
                .toList();

        assertThat(schema.types()).containsExactlyInAnyOrderElementsOf(types);
        assertThat(SampleEvents.graph().stream().map(event -> event.getClass().getSimpleName()))
                .containsExactlyInAnyOrderElementsOf(types);
    }

    @Test
    void anUnknownTypeIsNamedWithWhatToDo() {
        assertThatThrownBy(() -> schema.decode(new StoredBody("TaskPaused", 4, new byte[0])))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining("\"TaskPaused\" version 4 is unknown here")
                .hasMessageContaining("at least as new");
    }

    @Test
    void aNewerVersionIsRefusedAndNeverGuessed() {
        StoredBody now = schema.encode(new GraphEvent.GraphSealed(1));

        assertThatThrownBy(() -> schema.decode(new StoredBody(now.type(), 2, now.bytes())))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining("\"GraphSealed\" has version 2, and versions [1] can be read here");
    }

    @Test
    void fieldsThatAreMissingUnknownOrTrailingAreErrors() {
        byte[] sealed = schema.encode(new GraphEvent.GraphSealed(1)).bytes();
        byte[] extended = schema.encode(new GraphEvent.GraphExtended(1, 1, 1)).bytes();

        assertUnreadable("GraphExtended", sealed);
        assertUnreadable("GraphSealed", extended);
        assertUnreadable("GraphSealed", Arrays.copyOf(sealed, sealed.length + 1));
        assertUnreadable("GraphSealed", Arrays.copyOf(sealed, sealed.length - 1));
        assertUnreadable("GraphSealed", new byte[0]);
    }

    @Test
    void aTimeZoneThatThisJdkLacksIsNamedWithWhatToDo() {
        Schedule schedule = Schedule.every("@daily").in(ZoneId.of("Europe/Rome"));
        StoredBody stored = changed(new GraphEvent.ScheduleSet(schedule, new byte[0], 1), "Rome", "Ruhr");

        assertThatThrownBy(() -> schema.decode(stored))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining("no time zone \"Europe/Ruhr\"; use a JDK");
    }

    @Test
    void aStoredTextWithHalfOfASurrogatePairIsRefused() {
        StoredBody stored = changed(new GraphEvent.WorkerSeen(0, "xyz", "node"), "xyz", "\u00ed\u00a0\u0080");

        assertThatThrownBy(() -> schema.decode(stored))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining("half of a surrogate pair");
    }

    @Test
    void aNullInAStoredListIsRefused() {
        Failure failure = new Failure("a.B", "no", List.of("xyz"), List.of());
        StoredBody stored = changed(new GraphEvent.TaskFailed(0, 1, 0, 1, failure), "cxyz", "\u00f6");

        assertThatThrownBy(() -> schema.decode(stored))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining("found VALUE_NULL");
    }

    /** Replaces stored bytes, which are given as a character each. */
    private StoredBody changed(GraphEvent event, String bytes, String replacement) {
        StoredBody stored = schema.encode(event);
        String changed = new String(stored.bytes(), ISO_8859_1).replace(bytes, replacement);
        return new StoredBody(stored.type(), stored.version(), changed.getBytes(ISO_8859_1));
    }

    private void assertUnreadable(String type, byte[] body) {
        assertThatThrownBy(() -> schema.decode(new StoredBody(type, 1, body)))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining("cannot be read");
    }

    @Test
    void unequalColumnsAreNeverWritten() {
        GraphEvent lost = new GraphEvent.WorkerLost(1, new int[] {1, 2}, new byte[] {0});

        assertThatThrownBy(() -> schema.encode(lost))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining("[2, 1]");
    }

    @Test
    void diagnosticTextWithHalfOfASurrogatePairComesBackAsTheLiveStateHasIt() {
        String text = "cut \ud83d";
        Failure failure = new Failure(text, text, List.of(text), List.of(Failure.of(text, text)));
        List<GraphEvent> events = List.of(
                new GraphEvent.TaskFailed(0, 1, 0, 1, failure),
                new GraphEvent.ExecutingDied(0, new int[0], new int[0], text, 1),
                new GraphEvent.CodeAccepted(new int[0], new long[0], text, 1),
                new GraphEvent.RunSubmitted(text),
                new GraphEvent.GraphPassivated(1, text),
                new GraphEvent.GraphCancelled(text, 1),
                new GraphEvent.GraphCompleted(GraphStatus.State.FAILED, text, 1));

        for (GraphEvent event : events) {
            assertThat(GraphEventSchema.INSTANCE.decode(GraphEventSchema.INSTANCE.encode(event)))
                    .usingRecursiveComparison()
                    .isEqualTo(event);
            assertThat(event.toString()).contains("cut \ufffd");
        }
    }

    @Test
    void aNameWithHalfOfASurrogatePairIsNeverStoredAsAnotherName() {
        assertThatThrownBy(() -> GraphEventSchema.INSTANCE.encode(new GraphEvent.WorkerSeen(0, "w\ud83d", "node")))
                .isInstanceOf(SchemaException.class);
    }
}
