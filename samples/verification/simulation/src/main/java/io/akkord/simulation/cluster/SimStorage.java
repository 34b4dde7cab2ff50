package io.akkord.simulation.cluster;

import io.akkord.api.GraphId;
import io.akkord.core.await.Given;
import io.akkord.core.name.NameRecord;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.host.GraphFiles;
import io.akkord.core.supervisor.host.GraphHistory;
import io.akkord.core.supervisor.host.HeldEvents;
import io.akkord.core.supervisor.host.StoreAnswer;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.engine.SimTimers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The journal, the checkpoint store and the held events, as one supervisor sees them. */
final class SimStorage implements GraphHistory, GraphFiles, HeldEvents {
    static final String UNAVAILABLE = "the store is unavailable";

    private final World world;
    private final SimTimers process;
    private boolean hasInherited;

    SimStorage(World world, SimTimers process) {
        this.world = world;
        this.process = process;
    }

    @Override
    public void readResults(int[] tasks, long[] events, Consumer<StoreAnswer<Map<Integer, byte[]>>> answer) {
        Map<Integer, byte[]> found = new HashMap<>();
        for (int i = 0; i < tasks.length; i++) {
            found.put(tasks[i], world.journal().inline(tasks[i], events[i]));
        }
        answerLater(found, answer);
    }

    private <T> void answerLater(T value, Consumer<StoreAnswer<T>> answer) {
        process.later(
                world.delay(5 * SimRandom.MILLI, 0),
                () -> answer.accept(
                        world.network().losesTransfer()
                                ? new StoreAnswer.Unknown<>(UNAVAILABLE)
                                : new StoreAnswer.Done<>(value)));
    }

    /** Returns what remains of a graph that is pruned now. The values of its outputs are left out. */
    Optional<NameRecord> nameOf(GraphView state) {
        return NameRecord.isDue(
                        world.id(), state, world.graphs().policy(), world.time().wallMillis())
                ? Optional.of(NameRecord.draft(world.id(), state).withoutValues())
                : Optional.empty();
    }

    @Override
    public void clear(Clearing clearing, Consumer<StoreAnswer<Long>> answer) {
        answer.accept(new StoreAnswer.Done<>(clearing.token()));
    }

    @Override
    public Optional<StoreAnswer<GraphId>> setAside(Consumer<StoreAnswer<GraphId>> later) {
        if (world.plan().isExact() || world.dice().chance(0.7)) {
            return Optional.of(new StoreAnswer.Done<>(world.id()));
        }
        answerLater(world.id(), later);
        return Optional.empty();
    }

    @Override
    public void put(int number, Supplier<byte[]> value, Consumer<StoreAnswer<Given>> answer) {
        throw new IllegalStateException("a simulated signal is too small to be stored");
    }

    @Override
    public void hold(
            int number, GraphId owner, ClientReply.ResultStored result, Consumer<StoreAnswer<Optional<Given>>> answer) {
        throw new IllegalStateException("a simulated shared result is too small to be stored");
    }

    @Override
    public boolean hold(List<GraphEvent> events, boolean isNew) {
        if (world.held().events().isEmpty()) {
            new SimFaults(world).whileEventsAreHeld();
        }
        events.forEach(event -> SimTrace.log(world, () -> "holds " + SimTrace.show(event)));
        events.forEach(world.held()::add);
        return true;
    }

    @Override
    public void release(int number) {
        throw new IllegalStateException("no value was stored under the number " + number);
    }

    @Override
    public boolean mayHold() {
        return world.plan().isOneProcess() && !hasInherited;
    }

    @Override
    public List<GraphEvent> inherit() {
        List<GraphEvent> events =
                world.seams().inheritsHeldEvents() ? world.held().left() : List.of();
        hasInherited = !events.isEmpty();
        return events;
    }

    @Override
    public void committed() {
        hasInherited = false;
    }

    @Override
    public void leave(List<GraphEvent> events) {
        world.held().leave(events);
    }

    /** The simulated journal loses no commits. */
    @Override
    public void isLostWork(int number, int digest, long branch, Consumer<StoreAnswer<Boolean>> answer) {
        answer.accept(new StoreAnswer.Done<>(false));
    }
}
