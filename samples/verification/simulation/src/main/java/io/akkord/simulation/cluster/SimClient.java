package io.akkord.simulation.cluster;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.StateInspector;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.engine.SimRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client that sends everything again until it is answered: the graph in parts, its extensions, the seal. */
public final class SimClient {

    private static final long PATIENCE = 300 * SimRandom.MILLI;
    private static final int PART_BYTES = 300;

    private final World world;
    private final boolean open;
    private int segment;
    private List<byte[]> parts = List.of();
    private long digest;
    private boolean sealed;
    private long request;
    private final SimFutures futures;
    private @Nullable SimSupervisor watched;
    private long quietSince;

    public SimClient(World world) {
        this.world = world;
        this.futures = new SimFutures(world);
        this.open = world.tasks().segments().size() > 1;
    }

    public void start() {
        load();
        // A local session is handed out when its worker has registered.
        if (world.plan().isOneProcess()) {
            world.time().after(100 * SimRandom.MILLI, () -> next(0));
        } else {
            next(0);
        }
        if (open && world.plan().changesFutures()) {
            futures.start();
        }
        if (!world.plan().isSteady()) {
            poll(world.dice().oneOf(100, 1_000, 60_000) * SimRandom.MILLI);
        }
        if (world.plan().cancelled()) {
            world.time().after(world.dice().nanos(SimRandom.SECOND), this::cancel);
        }
    }

    /** A question starts a supervisor, so some clients ask rarely and leave that to the catalogue. */
    private void poll(long meanNanos) {
        world.time().after(world.dice().nanos(meanNanos), () -> {
            if (!world.hasEnded()) {
                world.requests().askAnything();
                poll(meanNanos + meanNanos / 8);
            }
        });
    }

    private void load() {
        byte[] encoded = SegmentCodec.encode(world.tasks().segments().get(segment));
        // Only a graph that arrives in one part can run ahead of its first commit.
        boolean isWhole = world.plan().isSteady() || (world.plan().isOneProcess() && !open);
        parts = SegmentCodec.parts(encoded, isWhole ? encoded.length : PART_BYTES);
        digest = SegmentCodec.digest(encoded);
    }

    private boolean hasEnded() {
        return world.journal().rules().outcome() != null;
    }

    /** Sends one part or the closing; if no answer comes, begins with the first part again. */
    private void next(int index) {
        if (hasEnded()) {
            return;
        }
        long mine = ++request;
        world.time().after(PATIENCE, () -> {
            if (request == mine) {
                next(0);
            }
        });
        if (world.plan().isOneProcess() && !open) {
            world.requests().tell(new GraphCommand.NewGraph(true));
        }
        int sent = segment;
        world.requests().ask(client -> command(index, client), reply -> {
            world.requests()
                    .checkAcknowledged(
                            reply,
                            "segment " + sent,
                            state -> state.isSubmitted() && state.submission().lastExtension() >= sent);
            world.time().after(world.dice().nanos(SimRandom.MILLI), () -> {
                if (request == mine) {
                    answered(reply);
                }
            });
        });
    }

    private GraphCommand command(int index, Recipient<ClientReply> client) {
        byte[] part = parts.get(index);
        if (index < parts.size() - 1) {
            return new GraphCommand.SubmitPart(segment, index, part, client);
        }
        return segment == 0
                ? new GraphCommand.SubmitGraph(
                        parts.size(), digest, world.plan().options(), open, 0, part, client)
                : new GraphCommand.ExtendGraph(segment, parts.size(), digest, part, client);
    }

    private void answered(ClientReply reply) {
        switch (reply) {
            case ClientReply.Refused(var message, var _) -> {
                require(
                        Invariant.NO_TASK_IS_LOST,
                        hasEnded() || message.contains("parts have arrived"),
                        () -> "refused: " + message);
                next(0);
                return;
            }
            case ClientReply.PartTaken(var next) -> {
                next(Math.min(next, parts.size() - 1));
                return;
            }
            case ClientReply.Accepted _,
                    ClientReply.Status _,
                    ClientReply.Deleted _,
                    ClientReply.Damaged _,
                    ClientReply.OfResult _,
                    ClientReply.Report _,
                    ClientReply.OfCluster _,
                    ClientReply.OfOutbox _ -> {}
        }
        segment++;
        request++;
        boolean more = segment < world.tasks().segments().size();
        if (more) {
            load();
            world.time().after(world.dice().nanos(300 * SimRandom.MILLI), () -> next(0));
        } else if (open) {
            world.time().after(world.dice().nanos(SimRandom.SECOND), this::seal);
        }
    }

    /** Once nothing goes wrong any more, waits until nothing is left to do, looks what is still held, and seals. */
    private void seal() {
        if (sealed || hasEnded()) {
            return;
        }
        world.time().after(PATIENCE, this::seal);
        SimSupervisor supervisor =
                world.runningCoordinator().map(home -> home.supervisor(world)).orElse(null);
        boolean quiet = supervisor != null
                && supervisor == watched
                && world.isSettled()
                && new StateInspector(supervisor.state()).isQuiet();
        watched = supervisor;
        quietSince = quiet ? quietSince : world.time().now();
        if (supervisor == null || !supervisor.isIdle()) {
            return;
        }
        if (world.plan().seed() % 2 == 0) {
            if (world.time().now() - quietSince < 8 * SimRandom.SECOND) {
                return;
            }
            FinalChecks.checkNothingUnneeded(world, supervisor.state());
        }
        futures.wantAll(supervisor.scheduler());
        world.requests().ask(client -> new GraphCommand.SealGraph(segment - 1L, client), reply -> {
            world.requests().checkAcknowledged(reply, "the seal", GraphView::isSealed);
            sealed = true;
        });
    }

    private void cancel() {
        if (hasEnded()) {
            return;
        }
        world.requests()
                .ask(
                        client -> new GraphCommand.CancelGraph("not needed any more", client),
                        reply -> world.requests()
                                .checkAcknowledged(reply, "the cancellation", state -> !state.isSubmitted()));
        world.time().after(PATIENCE, this::cancel);
    }
}
