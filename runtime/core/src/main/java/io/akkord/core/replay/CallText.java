package io.akkord.core.replay;

import io.akkord.api.internal.Awaited;
import io.akkord.core.await.WaitRules;
import io.akkord.core.graph.AwaitedCodec;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.graph.growth.Growth;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Names a call for people by its operations. Arguments are left out, because they may be secret. */
public final class CallText {

    private static final int NAMED = 3;

    private CallText() {}

    public static String of(CallTable calls, int call) {
        return of(Growth.ofCall(calls.segment(call)));
    }

    /** As in "Bank.charge". Effects come first. */
    public static String of(GraphSegment call) {
        List<String> names = IntStream.range(0, call.taskCount())
                .boxed()
                .sorted(Comparator.comparing(
                        task -> !call.optionsTable().get(call.options()[task]).effect()))
                .flatMap(task -> names(call, task))
                .distinct()
                .toList();
        return String.join(" with ", names.subList(0, Math.min(NAMED, names.size())))
                + (names.size() > NAMED ? " and others" : "");
    }

    /**
     * Says how a replay differs from an earlier try.
     *
     * @param instead what the replay does
     * @param expected the call that the earlier try made at this point
     * @param binding the first binding call that the replay has left out
     * @param reason says why that call is binding
     */
    public static String divergence(CallTable calls, String instead, int expected, int binding, String reason) {
        String before = of(calls, expected);
        return "it " + instead + " where an earlier attempt called " + before
                + (instead.equals(calling(before)) ? " with other arguments or another key" : "")
                + (binding == expected ? "" : ", and it leaves out " + of(calls, binding))
                + ", " + reason;
    }

    /** What a replay does that makes the call with this name. */
    public static String calling(String call) {
        return "calls " + call;
    }

    /** The names by which an operator can choose a call: those of its operations, and of the signals that it waits for. */
    public static Stream<String> stepNames(CallTable calls, int call) {
        GraphSegment tasks = Growth.ofCall(calls.segment(call));
        return IntStream.range(0, tasks.taskCount())
                .boxed()
                .flatMap(task -> {
                    OperationSpec operation = tasks.operationTable().get(tasks.operations()[task]);
                    if (operation.kind() == OperationSpec.Kind.AWAIT) {
                        return AwaitedCodec.decode(tasks.literalsOf(task)) instanceof Awaited.Signal signal
                                ? Stream.of(signal.name())
                                : Stream.empty();
                    }
                    return operation.kind() == OperationSpec.Kind.FUSED
                                    || operation.isDeclared()
                                    || !operation.className().isEmpty()
                            ? names(tasks, task)
                            : Stream.empty();
                })
                .distinct();
    }

    /** Names an operation, also that of a marker. */
    public static String of(OperationSpec operation) {
        return Markers.isAction(operation) ? Markers.describe(operation) : operation.displayName();
    }

    private static Stream<String> names(GraphSegment call, int task) {
        OperationSpec operation = call.operationTable().get(call.operations()[task]);
        if (operation.kind() == OperationSpec.Kind.FUSED) {
            return Arrays.stream(operation.steps())
                    .mapToObj(step -> call.operationTable().get(step).displayName());
        }
        if (operation.kind() == OperationSpec.Kind.AWAIT) {
            return Stream.of(
                    "a wait " + WaitRules.describe(AwaitedCodec.decode(call.literalsOf(task)), Optional.empty()));
        }
        if (Markers.isAwait(operation)) {
            return Stream.of("a wait for submitted tasks");
        }
        return Stream.of(of(operation));
    }
}
