package io.akkord.persistence.index;

import io.akkord.api.Attributes;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.QueryLabel;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.admin.ListedGraph;
import io.akkord.core.attribute.AttributeCodec;
import io.akkord.core.graph.Provenance;
import io.akkord.core.name.NameRecord;
import io.akkord.core.name.NameRecord.Output;
import io.akkord.core.name.RestingGraph;
import io.akkord.core.supervisor.TaskResult;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.SubmissionHash;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.schema.SchemaException;
import io.akkord.persistence.schema.StoredBody;
import io.akkord.persistence.store.IndexUnusableException;
import io.akkord.persistence.store.StoredName;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Encodes the entries of a {@link io.akkord.persistence.store.GraphIndex}, as docs/reference/journal-format.md describes them. */
public final class IndexCodec {

    private static final int FORMAT = 1;

    private static final int VALUE = 0;
    private static final int FAILED = 1;
    private static final int FAILED_LIKEWISE = 2;
    private static final int CANCELLED = 3;
    private static final int NOT_COMPUTED = 4;
    private static final int PRUNED = 5;

    private IndexCodec() {}

    public static byte[] encode(RestingGraph graph) {
        PackedWriter out = new PackedWriter().oneByte(FORMAT).signed(graph.wakeMillis());
        write(out, graph.status());
        write(out.signed(graph.endedMillis()), graph.provenance());
        write(out, graph.details());

        AttributeCodec.write(out, graph.status().attributes());
        return withChecksum(graph.status().id().key(), 0, out);
    }

    /** Empty if the entry is damaged or of another format: the graph's history says the same. */
    public static Optional<RestingGraph> resting(GraphId graph, byte[] entry) {
        try {
            PackedReader in = checked(graph.key(), 0, entry);
            long wakeMillis = in.signed();
            GraphStatus status = status(in, graph);
            long endedMillis = in.signed();
            Optional<Provenance> provenance = provenance(in);
            ListedGraph.Details details = details(in);
            return Optional.of(new RestingGraph(
                    status.withAttributes(AttributeCodec.read(in)), wakeMillis, endedMillis, provenance, details));
        } catch (IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    public static StoredName encode(NameRecord name) {
        PackedWriter out = new PackedWriter().oneByte(FORMAT);
        write(out, name.status());
        out.fixedLong(name.content().byNames()).fixedLong(name.content().byInstructions());
        write(out, name.provenance());
        out.oneByte(name.outputs().isPresent() ? 1 : 0);
        name.outputs().ifPresent(outputs -> write(out, outputs));
        AttributeCodec.write(out, name.status().attributes());
        out.fixedLong(name.code());
        String key = name.status().id().key();
        return new StoredName(key, name.endedMillis(), withChecksum(key, name.endedMillis(), out));
    }

    /** @throws IndexUnusableException if the record is damaged or of a later format */
    public static NameRecord decode(StoredName stored) {
        try {
            PackedReader in = checked(stored.key(), stored.endedMillis(), stored.record());
            GraphStatus status = status(in, ApiAccess.INSTANCE.graphIdOfKey(stored.key()));
            SubmissionHash content = new SubmissionHash(in.fixedLong(), in.fixedLong());
            Optional<Provenance> provenance = provenance(in);
            Optional<Map<String, Output>> outputs = in.oneByte() == 0 ? Optional.empty() : Optional.of(outputs(in));
            Attributes attributes = in.atEnd() ? Attributes.NONE : AttributeCodec.read(in);
            return new NameRecord(
                    status.withAttributes(attributes),
                    stored.endedMillis(),
                    content,
                    in.atEnd() ? 0 : in.fixedLong(),
                    provenance,
                    outputs);
        } catch (IllegalArgumentException | SchemaException e) {
            throw new IndexUnusableException(
                    "the record of the name " + stored.key() + " cannot be read: " + e.getMessage()
                            + "; restore the journal from a backup, or free the name with: akkord delete",
                    e);
        }
    }

    private static byte[] withChecksum(String key, long millis, PackedWriter out) {
        byte[] bytes = Arrays.copyOf(out.toBytes(), out.size() + Integer.BYTES);
        return ByteBuffer.wrap(bytes)
                .putInt(out.size(), checksum(key, millis, bytes))
                .array();
    }

    private static PackedReader checked(String key, long millis, byte[] bytes) {
        int end = bytes.length - Integer.BYTES;
        if (end < 1 || ByteBuffer.wrap(bytes).getInt(end) != checksum(key, millis, bytes)) {
            throw new IllegalArgumentException("its content does not match its checksum");
        }
        if (bytes[0] != FORMAT) {
            throw new IllegalArgumentException("a newer Akkord wrote it, in format " + bytes[0]);
        }
        return new PackedReader(bytes, 1, end);
    }

    private static int checksum(String key, long millis, byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(key.getBytes(StandardCharsets.US_ASCII));
        crc.update(ByteBuffer.allocate(Long.BYTES).putLong(millis).array());
        crc.update(bytes, 0, bytes.length - Integer.BYTES);
        return (int) crc.getValue();
    }

    private static void write(PackedWriter out, GraphStatus status) {
        out.oneByte(status.state().ordinal())
                .unsigned(status.tasks())
                .unsigned(status.recorded())
                .unsigned(status.dispatched())
                .unsigned(status.failed())
                .unsigned(status.recomputed())
                .unsigned(status.attemptsLost())
                .unsigned(status.epoch())
                .text(status.message().orElse(""));
    }

    private static GraphStatus status(PackedReader in, GraphId graph) {
        return new GraphStatus(
                graph,
                state(in.oneByte()),
                in.unsignedInt(),
                in.unsignedInt(),
                in.unsignedInt(),
                in.unsignedInt(),
                in.unsignedInt(),
                in.unsignedInt(),
                in.unsigned(),
                0,
                Optional.of(in.text()).filter(text -> !text.isEmpty()));
    }

    private static void write(PackedWriter out, Optional<Provenance> provenance) {
        out.oneByte(provenance.isPresent() ? 1 : 0);
        provenance.ifPresent(from -> out.text(from.owner()).text(from.program()));
    }

    private static Optional<Provenance> provenance(PackedReader in) {
        return in.oneByte() == 0 ? Optional.empty() : Optional.of(new Provenance(in.text(), in.text()));
    }

    private static void write(PackedWriter out, ListedGraph.Details details) {
        out.signed(details.submittedMillis())
                .signed(details.failedTasks())
                .oneByte(details.query().isPresent() ? 1 : 0);
        details.query()
                .ifPresent(query -> out.text(query.id()).text(query.step()).text(query.text()));
    }

    private static ListedGraph.Details details(PackedReader in) {
        return new ListedGraph.Details(
                in.signed(),
                (int) in.signed(),
                in.oneByte() == 0 ? Optional.empty() : Optional.of(new QueryLabel(in.text(), in.text(), in.text())));
    }

    private static GraphStatus.State state(int position) {
        GraphStatus.State[] all = GraphStatus.State.values();
        if (position >= all.length) {
            throw new IllegalArgumentException("the state " + position + " is unknown");
        }
        return all[position];
    }

    private static void write(PackedWriter out, Map<String, Output> outputs) {
        out.unsigned(outputs.size());
        Output.Failed last = null;
        for (Map.Entry<String, Output> each : outputs.entrySet()) {
            Output output = each.getValue();
            out.text(each.getKey());
            if (output instanceof Output.Value value) {
                out.oneByte(VALUE).bytes(value.bytes());
            } else if (output.equals(last)) {
                out.oneByte(FAILED_LIKEWISE);
            } else if (output instanceof Output.Failed failed) {
                last = failed;
                write(out.oneByte(FAILED), failed.failure());
            } else if (output instanceof Output.Cancelled cancelled) {
                out.oneByte(CANCELLED).text(cancelled.message());
            } else {
                out.oneByte(output instanceof Output.NotComputed ? NOT_COMPUTED : PRUNED);
            }
        }
    }

    private static Map<String, Output> outputs(PackedReader in) {
        Map<String, Output> outputs = new LinkedHashMap<>();
        Output lastFailure = new Output.Pruned();
        for (int left = in.unsignedInt(); left > 0; left--) {
            String name = in.text();
            int kind = in.oneByte();
            lastFailure = kind == FAILED ? new Output.Failed(failure(in)) : lastFailure;
            outputs.put(
                    name,
                    switch (kind) {
                        case VALUE -> new Output.Value(in.bytes());
                        case FAILED, FAILED_LIKEWISE -> lastFailure;
                        case CANCELLED -> new Output.Cancelled(in.text());
                        case NOT_COMPUTED -> new Output.NotComputed();
                        case PRUNED -> new Output.Pruned();
                        default -> throw new IllegalArgumentException("the kind " + kind + " of an output is unknown");
                    });
        }
        return outputs;
    }

    /** The exception is stored as the event that recorded it, whose versions are read for ever. */
    private static void write(PackedWriter out, TaskResult.Failed failed) {
        out.text(failed.key()).text(failed.node()).unsigned(failed.inputs().size());
        failed.inputs().forEach(out::text);
        StoredBody event = GraphEventSchema.INSTANCE.encode(
                new GraphEvent.TaskFailed(0, failed.attempt(), 0, 0, failed.failure()));
        out.text(event.type()).unsigned(event.version()).bytes(event.bytes());
    }

    private static TaskResult.Failed failure(PackedReader in) {
        String key = in.text();
        String node = in.text();
        List<String> inputs = new ArrayList<>();
        for (int left = in.unsignedInt(); left > 0; left--) {
            inputs.add(in.text());
        }
        GraphEvent.TaskFailed event = (GraphEvent.TaskFailed)
                GraphEventSchema.INSTANCE.decode(new StoredBody(in.text(), in.unsignedInt(), in.bytes()));
        return new TaskResult.Failed(key, node, event.attempt(), inputs, event.failure());
    }
}
