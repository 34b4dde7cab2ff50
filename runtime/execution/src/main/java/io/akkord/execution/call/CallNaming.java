package io.akkord.execution.call;

import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.Task;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.CallHeader.Place;
import io.akkord.core.graph.growth.CallHeader.Reuse;
import io.akkord.core.graph.growth.CallHeader.Role;
import io.akkord.core.graph.growth.Growth;
import io.akkord.core.packed.Sha256;
import io.akkord.core.replay.CallText;
import io.akkord.core.replay.Markers;
import io.akkord.execution.code.GraphCode;
import io.akkord.execution.operation.OperationEncoder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compiles the calls of one run of a body, and gives each the id of the recorded call that it repeats, or else a new one. */
final class CallNaming {

    /** A call with the places of its tasks that may have consequences. */
    record Named(Call call, Map<Task<?>, Place> places) {}

    private final int task;
    private final GraphCode code;
    private final OwnGraph graph;

    private final CallHistory history;
    private final Replay replay;
    private final UsedTasks used = new UsedTasks();
    private boolean hasCalledEffects;

    CallNaming(int task, GraphCode code, OwnGraph graph) {
        this.task = task;
        this.code = code;
        this.graph = graph;
        this.history = graph.history(task);
        this.replay = new Replay(history, code, graph);
    }

    Replay replay() {
        return replay;
    }

    boolean hasCalledEffects() {
        return hasCalledEffects;
    }

    Named name(Task<?> wanted, boolean isSubmission, Set<Role> roles) {
        GraphCompiler compiler = new GraphCompiler(encoder(), GraphOptions.DEFAULT);
        CallTasks tasks = CallTasks.of(compiler.extend(Map.of(isSubmission ? Growth.SUBMITTED : "", wanted)));
        Growth.excess(tasks.encoded()).ifPresent(excess -> {
            throw new GraphRejectedException(
                    "the tasks " + excess + "; compute fewer at a time, or pass large values on by flatMap");
        });
        hasCalledEffects |= tasks.hasEffects();

        Map<Task<?>, Integer> indexes = UsedTasks.in(wanted, compiler);
        UsedTasks.Use use = isSubmission ? UsedTasks.Use.SUBMITTED : UsedTasks.Use.COMPUTED;
        Call call = replay.match(tasks).orElseGet(() -> {
            used.warnIfRepeated(wanted, use, () -> "graph " + graph.id() + " computes " + CallText.of(tasks.segment()));
            return add(tasks, roles, used.reuses(indexes, wanted, use), List.of());
        });
        Map<Task<?>, Place> places = placesIn(call, tasks, indexes);
        used.note(places, wanted, use);
        return new Named(call, places);
    }

    private Map<Task<?>, Place> placesIn(Call recorded, CallTasks tasks, Map<Task<?>, Integer> indexes) {
        int[] moved = indexes.isEmpty() || Arrays.equals(CallHeader.tasksOf(recorded.tasks()), tasks.encoded())
                ? null
                : CallIdentity.indexesIn(Growth.ofCall(recorded.tasks()), tasks.segment(), code);
        Map<Task<?>, Place> places = new LinkedHashMap<>();
        indexes.forEach((each, index) -> {
            int place = moved == null ? index : moved[index];
            if (place >= 0) {
                places.put(each, new Place(recorded.id(), place));
            }
        });
        return places;
    }

    /** A call that no earlier try has made. The values that it may depend on are recorded before it. */
    Call add(CallTasks tasks, Set<Role> roles, List<Reuse> reuses, List<Place> subjects) {
        byte[] encoded = new CallHeader(roles, replay.draws().position(), reuses, subjects).before(tasks.encoded());
        Call call = replay.add(tasks, encoded);
        recordValues();
        return call;
    }

    void recordValues() {

        for (byte[] block : history.values().drain()) {
            GraphSegment marker = Markers.values(compile(Growth.SUBMITTED, Task.literal(block)));
            graph.submit(new Call(history.nextId(), SegmentCodec.encode(marker)));
        }
    }

    /** Returns a text that only this body gives to these tasks, in every replay. */
    String identityOf(Task<?> wanted) {
        byte[] identity = CallIdentity.of(SegmentCodec.encode(compile("", wanted)), code)
                .hash()
                .array();
        return HexFormat.of()
                .formatHex(
                        Sha256.of(new PackedWriter()
                                .text(graph.token(task).text())
                                .bytes(identity)
                                .toBytes()),
                        0,
                        12);
    }

    GraphSegment compile(String output, Task<?> wanted) {
        return new GraphCompiler(encoder(), GraphOptions.DEFAULT).extend(Map.of(output, wanted));
    }

    OperationEncoder encoder() {
        return new OperationEncoder(code.codec());
    }
}
