package io.akkord.core.replay;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.growth.Growth;
import java.util.LinkedHashMap;
import java.util.Map;

/** The answer to a call that settles the steps of a saga: the task numbers of the steps that had started, by their calls. */
public final class StartedSteps {

    private StartedSteps() {}

    /** Returns an encoded array of bytes. */
    public static byte[] encode(Map<CallId, Integer> tasks) {
        PackedWriter out = new PackedWriter();
        tasks.forEach((call, task) ->
                out.unsigned(call.attempt()).unsigned(call.nth()).unsigned(task));
        return Growth.asValue(out.toBytes());
    }

    /** Reads that array for the task that made the calls. */
    public static Map<CallId, Integer> decode(int caller, byte[] answer) {
        Map<CallId, Integer> tasks = new LinkedHashMap<>();
        for (PackedReader in = new PackedReader(answer); !in.atEnd(); ) {
            tasks.put(CallId.numbered(caller, in.unsignedInt(), in.unsignedInt()), in.unsignedInt());
        }
        return tasks;
    }
}
