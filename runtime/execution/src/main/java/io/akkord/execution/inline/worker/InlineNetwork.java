package io.akkord.execution.inline.worker;

import io.akkord.api.GraphId;
import io.akkord.api.internal.EngineOwner;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.core.link.LinkCodecs;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.StoreAwayException;
import io.akkord.execution.transfer.Intake;
import io.akkord.execution.transfer.ResultClient;
import io.akkord.execution.transfer.TransferException;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.encoded.EncodedValue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the processes of one inline cluster share: their addresses, the checkpoint store and the state folder. */
public final class InlineNetwork implements AutoCloseable {
    private final LinkCodecs codecs;

    private final CheckpointStore store = CheckpointStore.inMemory();
    private final Map<String, InlineWorker> workers = new ConcurrentSkipListMap<>();
    private final AtomicInteger started = new AtomicInteger();
    private final List<Provisions> provisions = new ArrayList<>();
    private final MemoryTransfers transfers =
            new MemoryTransfers(host -> alive(host).map(InlineWorker::served));

    /** Is null unless the workers are isolated. */
    private final @Nullable EngineOwner engineOwner;

    private @Nullable Provisions shared;
    private volatile @Nullable InlineDirectory directory;

    /** Creates a network that isolates its workers if it encodes their messages. */
    public InlineNetwork(LinkCodecs codecs) {
        this(codecs, !codecs.equals(LinkCodecs.NONE));
    }

    /**
     * Creates an empty network.
     *
     * @param isolatesWorkers whether each worker has its own scratch folder and shared objects, and the cluster its own state folder.
     *     Otherwise tasks use the {@link WorkerEnvironment} of the calling thread, and the network need not be closed.
     */
    public InlineNetwork(LinkCodecs codecs, boolean isolatesWorkers) {
        this.codecs = codecs;
        this.engineOwner = isolatesWorkers ? new EngineOwner(WorkerEnvironment.current()) : null;
    }

    public LinkCodecs codecs() {
        return codecs;
    }

    /** Returns whether links encode their messages, as they do between nodes. */
    public boolean encodes() {
        return !codecs.equals(LinkCodecs.NONE);
    }

    public CheckpointStore store() {
        return store;
    }

    /** Returns the address of a worker. Messages to a dead one are lost. */
    public Recipient<WorkerCommand> worker(WorkerInfo worker) {
        return addressOf(worker.workerId());
    }

    Recipient<WorkerCommand> addressOf(String workerId) {
        return alive(workerId).map(InlineWorker::address).orElse(lost -> {});
    }

    public boolean isAlive(String workerId) {
        return alive(workerId).isPresent();
    }

    private Optional<InlineWorker> alive(String workerId) {
        return Optional.ofNullable(workers.get(workerId)).filter(worker -> !worker.isClosed());
    }

    boolean isMember(Recipient<WorkerCommand> address) {
        return workers.values().stream()
                .anyMatch(worker -> !worker.isClosed() && worker.address().equals(address));
    }

    /**
     * Fetches and decodes a result for a client, or returns nothing if it cannot be had now.
     *
     * @param host the transfer host of a live worker; anything else stands for the checkpoint store
     */
    public Optional<Intake.Taken> fetch(String host, String graph, int task, ValueCodec codec) {
        try {
            Optional<EncodedValue> held =
                    alive(host).flatMap(worker -> worker.results().encoded(graph, task));
            return held.isPresent()
                    ? Optional.of(MemoryTransfers.pass(held.get(), Intake.value(codec)))
                    : store.read(new GraphId(graph), task, Intake.value(codec)::take);
        } catch (StoreAwayException | TransferException unavailable) {
            return Optional.empty();
        }
    }

    ResultClient transfers() {
        return transfers;
    }

    int nextNumber() {
        return started.incrementAndGet();
    }

    void add(InlineWorker worker) {
        workers.put(worker.workerId(), worker);
        Optional.ofNullable(directory).ifPresent(worker::join);
    }

    void remove(InlineWorker worker) {
        workers.remove(worker.workerId());
    }

    void replaceDirectory(InlineDirectory next) {
        directory = next;
        workers.values().forEach(worker -> worker.join(next));
    }

    Supplier<WorkerEnvironment> newEnvironment() {
        EngineOwner owner = engineOwner;
        if (owner == null) {
            return WorkerEnvironment::current;
        }
        WorkerEnvironment own = new WorkerEnvironment(newProvisions(this::stateFolder));
        own.shared(EngineOwner.class, () -> owner);
        return () -> own;
    }

    private synchronized String stateFolder() {
        if (shared == null) {
            shared = newProvisions(null);
        }
        return shared.stateFolder();
    }

    private synchronized Provisions newProvisions(@Nullable Supplier<String> stateFolder) {
        Provisions.Limits limits = new Provisions.Limits(Provisions.Limits.defaultMemory(), 1, List.of("*"));
        Provisions made =
                new Provisions(Path.of(System.getProperty("java.io.tmpdir")), limits, bytes -> {}, stateFolder);
        provisions.add(made);
        return made;
    }

    /** Closes all workers and deletes their files. Close the loop first, so that no task still uses them. */
    @Override
    public void close() {
        workers.values().forEach(InlineWorker::close);
        synchronized (this) {
            provisions.forEach(Provisions::close);
        }
    }
}
