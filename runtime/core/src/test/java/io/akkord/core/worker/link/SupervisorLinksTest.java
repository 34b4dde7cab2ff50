package io.akkord.core.worker.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.lease.LeaseTimes;
import io.akkord.core.link.LinkCodecs;
import io.akkord.core.link.Payload;
import io.akkord.core.message.ToWorker;
import io.akkord.core.message.WorkerAddress;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.WorkerCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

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
