package io.akkord.core.worker.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.lease.LeaseTimes;
import io.akkord.core.link.LinkCodecs;
import io.akkord.core.link.LinkEnd;
import io.akkord.core.link.Payload;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.message.WorkerAddress;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.protocol.LocalWorkerFrame;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.WorkerCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SupervisorLinksTest implements WorkerNetwork {
    private final Map<String, Long> epochs = new HashMap<>();
    private final List<ToWorker> taken = new ArrayList<>();
    private final Recipient<GraphCommand> supervisor = frame -> {};
    private final SupervisorLinks links = new SupervisorLinks(
            "worker", epochs, new LeaseTimes(() -> 0), this, Runnable::run, (graph, message) -> taken.add(message));

    private void receive(Recipient<GraphCommand> from, long epoch, long number) {
        links.receive(
                new LocalSupervisorFrame(
                        "graph", epoch, 7, from, number, new Payload.Whole(new ToWorker.Retract(1)), 0),
                0);
    }

    @Test
    void aFirstFrameThatIsRepeatedAfterTheEndOpensNothingButANewGraphOfTheNameDoes() {
        receive(supervisor, 1, 1);
        epochs.clear();
        links.tick(0);

        receive(supervisor, 1, 1);
        assertThat(taken).hasSize(1);

        receive(frame -> {}, 1, 1);
        assertThat(taken).hasSize(2);
    }

    @Test
    void theLinkOfAGraphThatHasJustEndedTakesNoFrameOfAnEarlierEpoch() {
        receive(supervisor, 2, 1);
        epochs.clear();

        receive(frame -> {}, 1, 2);

        assertThat(taken).hasSize(1);
    }

    /** A supervisor's end of a link. The worker's frames reach it for as long as it runs. */
    private final class FarEnd {
        final List<ToSupervisor> heard = new ArrayList<>();
        final Recipient<GraphCommand> address = this::receive;
        final LinkEnd<ToWorker, ToSupervisor> end;
        boolean runs = true;

        FarEnd(long epoch, long registration) {
            end = new LinkEnd<>(
                    true,
                    8,
                    codecs().toWorker(),
                    codecs().toSupervisor(),
                    (number, payload, acknowledged) -> links.receive(
                            new LocalSupervisorFrame(
                                    "graph", epoch, registration, address, number, payload, acknowledged),
                            0));
        }

        void receive(GraphCommand command) {
            if (runs && command instanceof LocalWorkerFrame frame) {
                heard.addAll(end.receive(frame.number(), frame.payload(), frame.acknowledged(), 0));
            }
        }

        void sendAndResend(ToWorker message) {
            end.send(message);
            end.flush(0);
            end.tick(1_000_000_000L);
        }
    }

    @Test
    void aProbeThatAReplacedSupervisorHasIgnoredIsSentAgainToItsSuccessor() {
        FarEnd replaced = new FarEnd(1, 7);
        replaced.sendAndResend(new ToWorker.Recall());
        replaced.runs = false;
        SupervisorLinks.Probe probe = new SupervisorLinks.Probe();
        links.isAnswered("graph", probe);
        links.flush(0);
        assertThat(links.isAnswered("graph", probe)).isFalse();

        FarEnd successor = new FarEnd(2, 7);
        successor.sendAndResend(new ToWorker.Recall());
        assertThat(links.isAnswered("graph", probe)).isFalse();
        links.flush(0);
        successor.end.tick(0);

        assertThat(links.isAnswered("graph", probe)).isTrue();
        assertThat(successor.heard).hasSize(1);
    }

    private void endGraphInEpoch3() {
        receive(supervisor, 3, 1);
        epochs.clear();
        links.tick(0);
        taken.clear();
    }

    @ParameterizedTest
    @CsvSource({"2, 7", "3, 6"})
    void theDelayedFirstFrameOfAnOlderLinkDoesNotReopenTheGraph(long epoch, long registration) {
        endGraphInEpoch3();
        FarEnd older = new FarEnd(epoch, registration);
        older.runs = false;
        older.sendAndResend(new ToWorker.Recall());
        assertThat(taken).isEmpty();
        assertThat(epochs).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 7", "1, 6", "3, 6", "3, 7"})
    void aNewGraphWhoseEpochsBeginAgainLosesNoMessageAndIsNotDisplacedByADelayedFrame(long epoch, long registration) {
        endGraphInEpoch3();
        FarEnd namesake = new FarEnd(epoch, registration);
        namesake.sendAndResend(new ToWorker.Recall());
        receive(frame -> {}, 2, 1);
        ToSupervisor report = new ToSupervisor.AwaitsStore("away");
        links.send("graph", report);
        links.flush(0);
        assertThat(taken).containsExactly(new ToWorker.Recall());
        assertThat(namesake.heard).containsOnlyOnce(report);
    }

    @Test
    void aLinkThatOnlyClosesAnUnknownGraphIsForgotten() {
        new FarEnd(2, 7).sendAndResend(new ToWorker.CloseGraph());
        links.tick(0);
        assertThat(epochs).isEmpty();
        assertThat(links.isEmpty()).isTrue();
    }

    @Override
    public Recipient<WorkerCommand> self() {
        return frame -> {};
    }

    @Override
    public Recipient<WorkerCommand> resolve(WorkerAddress peer) {
        return self();
    }

    @Override
    public LinkCodecs codecs() {
        return LinkCodecs.NONE;
    }

    @Override
    public boolean isMember(Recipient<WorkerCommand> peer) {
        return true;
    }

    @Override
    public boolean isLocal(Recipient<?> recipient) {
        return true;
    }
}
