package io.akkord.samples.sweeps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.TestSession;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.api.Task;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class InheritedSharingTest {
    private static final Sharing CHOSEN =
            Sharing.NONE.withPool("reports").withPriority(7).withWeight(3);
    private static final Sharing CHANGE = Sharing.NONE.withPool("urgent");
    private static final Sharing CHANGED = CHANGE.orElse(CHOSEN);
    private static final Task<Integer> WORK = Task.call(String::length, "tea");

    private final TestSession session = TestSession.start();
    private final Session view =
            session.withPool("replaced").withPriority(7).withWeight(3).withPool("reports");

    @AfterEach
    void close() {
        session.close();
    }

    private Sharing of(String graph) {
        return Sharing.of(Results.await(session.attach(graph).status()));
    }

    private void reassign(String graph) {
        Results.await(session.attach(graph).reassign(CHANGE, "olga"));
    }

    @Test
    void optionsTakePrecedenceAndAViewLeavesItsSessionAlone() {
        view.submit(WORK, GraphOptions.DEFAULT.withId("own").withPool("urgent").withPriority(0));
        session.submit("plain", WORK);
        assertThat(of("own")).isEqualTo(CHANGE.withWeight(3));
        assertThat(of("plain")).isEqualTo(Sharing.NONE);
    }

    @Test
    void aNameThatIsSubmittedWithOtherValuesKeepsItsGraphAndItsValues() {
        view.submit("once", Task.awaiting("go", String.class));
        view.withPool("other").withWeight(9).submit("once", Task.awaiting("go", String.class));
        assertThat(of("once")).isEqualTo(CHOSEN);
    }

    static final class Counter {
        int count;

        int next() {
            return ++count;
        }
    }

    @Test
    void futuresEntitiesAndPublishedValuesInherit() {
        try (OpenGraph open = view.open()) {
            open.submit(WORK);
            assertThat(of(open.id().value())).isEqualTo(CHOSEN);
        }
        view.entity("visits", Counter::new).call(Counter::next);
        view.publish("length", WORK);
        assertThat(List.of(of("entity.visits"), of("published.length"))).containsOnly(CHOSEN);
    }

    static int parent() {
        Session own = Session.current();
        own.compute("early", WORK);
        own.compute(Task.awaiting("go", String.class));
        own.withPriority(1).compute("modest", WORK);
        return own.compute("late", WORK);
    }

    @Test
    void childrenInheritThePresentValuesOfAWorkflowThatWasPassivatedAndReplayed() {
        GraphHandle<Integer> parent =
                view.submit("parent", Task.call(InheritedSharingTest::parent).impure());
        session.advance(Duration.ofHours(1));
        session.killWorker();
        reassign("parent");
        session.advance(Duration.ofHours(1));
        session.withPool("sender").signal("parent", "go", "");
        assertThat(parent.await()).isEqualTo(3);
        assertThat(List.of(of("early"), of("modest"), of("late")))
                .containsExactly(CHOSEN, CHANGED.withPriority(1), CHANGED);
    }

    int submitThroughProgram() {
        session.submit("child", WORK);
        return 0;
    }

    @Test
    void aTaskThatUsesTheSessionOfItsProgramPassesItsValuesOn() {
        session.withInstance("test", this);
        session.submit(Task.call(this::submitThroughProgram).effect(), GraphOptions.DEFAULT.withSharing(CHOSEN))
                .await();
        assertThat(of("child")).isEqualTo(CHOSEN);
    }

    static int runs(int left) {
        Session.current().compute(Task.awaiting("go", String.class));
        return Session.current()
                .continueAsNew(Task.call(InheritedSharingTest::runs, left - 1).impure());
    }

    @Test
    void furtherRunsKeepTheValues() {
        view.signalWithStart("long", Task.call(InheritedSharingTest::runs, 9).impure(), "go", "");
        assertThat(of("long")).isEqualTo(CHOSEN);
        reassign("long");
        session.signal("long", "go", "");
        session.advance(Duration.ofHours(1));
        assertThat(Results.await(session.attach("long").status()).attribute(GraphStatus.RUN))
                .contains(3L);
        assertThat(of("long")).isEqualTo(CHANGED);
    }

    @Test
    void eachRunHasThePresentValuesOfItsSchedule() {
        Schedule hourly = new Schedule("30 * * * *", ZoneOffset.UTC);
        view.schedule("hourly", hourly, WORK);
        session.advance(Duration.ofHours(1));
        reassign("hourly");
        session.schedule("hourly", hourly, WORK);
        session.advance(Duration.ofHours(1));
        session.withPriority(2).schedule("hourly", hourly, WORK);
        session.advance(Duration.ofHours(1));
        assertThat(Results.await(session.graphs(GraphFilter.ALL.withPrefix("hourly."))))
                .extracting(Sharing::of)
                .containsExactly(CHOSEN, CHANGED, CHANGED.withPriority(2));
    }

    record Click(Instant time) {}

    private static StreamHandle start(Session by, Disk disk) {
        return Streams.in(by)
                .json(Folder.of(disk.at("in")), Click.class, Click::time)
                .start("clicks", JsonFiles.in(disk.at("out")), StreamOptions.DEFAULT);
    }

    private GraphStatus newestRound() {
        List<GraphStatus> rounds = StandingGraphs.rounds(session, "clicks");
        return rounds.get(rounds.size() - 1);
    }

    private Sharing ofLaterRound() {
        GraphStatus before = newestRound();
        session.attach(before.id()).await();
        assertThat(newestRound().id()).isNotEqualTo(before.id());
        return Sharing.of(newestRound());
    }

    @Test
    void aStreamKeepsItsValuesOverRoundsAndPausesUntilAProgramSetsOthers() throws IOException {
        try (Disk disk = new Disk().with("in/a.jsonl", "{\"time\": \"2000-03-01T09:00:10Z\"}\n")) {
            StreamHandle stream = start(view, disk);
            assertThat(ofLaterRound()).isEqualTo(CHOSEN);
            stream.reassign(CHANGE, "olga");
            assertThat(ofLaterRound()).isEqualTo(CHANGED);
            stream.pause();
            assertThatThrownBy(() -> stream.reassign(CHOSEN, "olga")).hasMessageContaining("resume it first");
            stream.resume();
            assertThat(ofLaterRound()).isEqualTo(CHANGED);
            start(session.withPriority(2), disk);
            assertThat(ofLaterRound()).isEqualTo(CHANGED.withPriority(2));
        }
    }

    @Test
    void aGraphThatHasEndedCannotBeReassigned() {
        view.compute("done", WORK);
        assertThatThrownBy(() -> reassign("done")).isInstanceOf(GraphRejectedException.class);
    }
}
