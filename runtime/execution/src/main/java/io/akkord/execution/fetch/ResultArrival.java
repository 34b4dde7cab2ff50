package io.akkord.execution.fetch;

import io.akkord.api.AkkordException;
import io.akkord.api.Blob;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.internal.scratch.Holds;
import io.akkord.api.internal.scratch.ScratchException;
import io.akkord.core.message.WorkerAddress;
import io.akkord.execution.allow.NotAllowedException;
import io.akkord.execution.checkpoint.ResultReader;
import io.akkord.execution.transfer.Intake;
import io.akkord.execution.transfer.Relay;
import io.akkord.execution.transfer.RelayRequest;
import io.akkord.execution.transfer.ResultClient;
import io.akkord.execution.value.PartsForm;
import io.akkord.execution.value.encoded.EncodedSource;
import io.akkord.execution.value.encoded.EncodedValue;
import io.akkord.execution.value.type.UndecodableException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Puts one whole result into the result store. What cannot be decoded here is kept as it came, so that the task that needs it reports
 * the reason. Used by one thread at a time.
 */
public final class ResultArrival implements AutoCloseable {

    /** A smaller stored result is decoded when it is first read. */
    private static final int DECODED_AT_ONCE_BYTES = 1 << 20;

    private final FetchTarget target;
    private final String graph;
    private final int task;
    private final Holds holds = Holds.packing();

    public ResultArrival(FetchTarget target, int task) {
        this.target = target;
        this.graph = target.graph();
        this.task = task;
    }

    /** Fetches it from its holder or from a relay, and gives its size. */
    public CompletionStage<Long> fetch(ResultClient client, WorkerAddress holder, Relay self) {
        String host = holder.transferHost();
        int port = holder.transferPort();
        CompletionStage<Long> decoded = client.fetchRelayed(
                        host, port, new RelayRequest(graph, task, self), decoding(), this::keep)
                .thenApply(delivery -> delivered(delivery, holder, self));
        return decoded.exceptionallyCompose(error -> isUndecodable(Results.causeOf(error))
                ? client.fetch(host, port, graph, task, undecoded())
                        .thenApply(keeping -> received(holder.workerId(), keeping.get()))
                : CompletableFuture.failedFuture(error));
    }

    private long delivered(RelayRequest.Delivery delivery, WorkerAddress holder, Relay self) {
        if (delivery.isOffered()) {
            target.results().relayCopies().offer(graph, task);
        }
        Relay relay = delivery.relay();
        return self.equals(relay)
                ? delivery.size()
                : received(relay == null ? holder.workerId() : relay.workerId(), delivery.size());
    }

    private long received(String workerId, long size) {
        target.transfers().received(workerId, size);
        return size;
    }

    private static boolean isUndecodable(Throwable error) {
        return error instanceof UndecodableException || error instanceof NotAllowedException;
    }

    /** Reads it from the checkpoint store in this thread, and returns its size. */
    public long load() {
        try {
            return load((in, size) -> {
                if (size < DECODED_AT_ONCE_BYTES) {
                    return undecoded().take(in, size);
                }
                Intake.Taken taken = decoding().take(in, size);
                return () -> keep(taken);
            });
        } catch (UndecodableException | NotAllowedException e) {
            return load(undecoded()::take);
        }
    }

    private long load(ResultReader<Supplier<Long>> reader) {
        return target.checkpoints()
                .read(new GraphId(graph), task, reader)
                .orElseThrow(() -> new AkkordException("the checkpoint store has no intact file for it"))
                .get();
    }

    /** Gives the step that keeps the bytes, to be taken once they are verified. */
    private Intake<Supplier<Long>> undecoded() {
        return target.into(holds, (body, length) -> {
            holds.close();
            if (length <= EncodedValue.MOST_IN_ARRAY) {
                byte[] bytes = Intake.bytes(body, length);
                return () -> keep(bytes);
            }
            try {
                Blob bytes = Blob.read(body, length);
                return () -> keep(bytes);
            } catch (ScratchException e) {
                return () -> keepFailure(e);
            }
        });
    }

    private Intake<Intake.Taken> decoding() {
        return target.into(holds, (body, length) -> {
            // An earlier source may have failed halfway.
            holds.close();
            return Intake.value(target.codec()).take(body, length);
        });
    }

    private long keep(Intake.Taken taken) {
        target.results().putDecoded(graph, task, taken.value(), taken.size(), holds.files());
        return taken.size();
    }

    private long keep(byte[] bytes) {
        target.results().putEncoded(graph, task, bytes);
        return bytes.length;
    }

    private long keep(Blob bytes) {
        try {
            target.results().putSpilled(graph, task, new EncodedSource(bytes.size(), bytes::open).toSend());
            return bytes.size();
        } catch (IOException e) {
            return keepFailure(e);
        }
    }

    /** Fails the reader. If the result were reported as unavailable, it would be made again without end. */
    private long keepFailure(IOException e) {
        return keep(PartsForm.undecodable("an input could not be written to this worker's disk: " + e.getMessage()));
    }

    /** Deletes the files that the store does not hold. */
    @Override
    public void close() {
        holds.close();
    }
}
