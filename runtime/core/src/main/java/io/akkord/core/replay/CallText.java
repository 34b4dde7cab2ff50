package io.akkord.core.replay;

import io.akkord.core.await.WaitRules;
import io.akkord.core.graph.AwaitedCodec;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.growth.CallTable;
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
     */
    public static String divergence(CallTable calls, String instead, int expected, int binding) {
        String before = of(SegmentCodec.decode(calls.segment(expected)));
        return "it " + instead + " where an earlier attempt called " + before
                + (instead.equals(calling(before)) ? " with other arguments or another key" : "")
                + (binding == expected ? "" : ", and it leaves out " + of(SegmentCodec.decode(calls.segment(binding))))
                + ", which may have had an effect";
    }

    /** What a replay does that makes the call with this name. */
    public static String calling(String call) {
        return "calls " + call;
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
        return Stream.of(Markers.isAction(operation) ? Markers.describe(operation) : operation.displayName());
    }
}
