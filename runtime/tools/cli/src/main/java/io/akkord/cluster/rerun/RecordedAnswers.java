package io.akkord.cluster.rerun;

import io.akkord.api.EffectToken;
import io.akkord.api.GraphId;
import io.akkord.api.Session;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.message.EarlierCall;
import io.akkord.core.message.ReplayCheck;
import io.akkord.core.message.ToSupervisor;
import io.akkord.execution.call.Call;
import io.akkord.execution.call.CallHistory;
import io.akkord.execution.call.OwnGraph;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The graph of a body that is run again: it answers what it answered then, and computes nothing. */
record RecordedAnswers(GraphId id, CallTable calls, ValueCodec codec, Function<CallId, @Nullable Object> recorded)
        implements OwnGraph {

    @Override
    public CallHistory history(int task) {
        List<EarlierCall> earlier = calls.by(task)
                .mapToObj(call -> new EarlierCall(calls.id(call), calls.segment(call), new long[0]))
                .toList();
        return new CallHistory(task, Integer.MAX_VALUE, earlier, ReplayCheck.NEVER, codec);
    }

    @Override
    public EffectToken token(int task) {
        return new EffectToken(id.value(), task);
    }

    @Override
    public void check(ToSupervisor.Diverged report) {}

    @Override
    public @Nullable Object answer(Call call) {
        return recorded.apply(call.id());
    }

    @Override
    public @Nullable Object answer(Call call, Duration limit) {
        return answer(call);
    }

    @Override
    public void submit(Call call) {}

    @SuppressWarnings("DoNotCallSuggester") // it stands where others give a session
    static Session noOtherGraph() {
        throw new InputsGoneException(
                "the task uses its session for more than its own graph, which needs a cluster; debug it with Akkord.inline()");
    }

    /** A task that is run again for debugging changes nothing in its graph. */
    @Override
    public void expose(String name, byte[] value) {}
}
