package io.akkord.samples.sweeps;

import io.akkord.Sweep;
import io.akkord.TestSession;
import io.akkord.api.EffectToken;
import io.akkord.api.GraphHandle;
import io.akkord.api.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A fake of the external systems of a workflow. It carries out an action such as "book car" once for each token. */
final class Services {
    private final Map<String, String> actions = new LinkedHashMap<>();

    /** Returns an effect that carries out the action. */
    Task<String> step(String action) {
        return Task.call(this::act, action).effect();
    }

    /** Returns an effect that carries out the action only if the step with this token has happened. */
    Task<String> undo(String action, EffectToken step) {
        return Task.call(this::actIfHappened, action, step).effect();
    }

    private String actIfHappened(String action, EffectToken step) {
        return Sweep.request("the provider", () -> actions.containsKey(step.text()) ? act(action) : "nothing to undo");
    }

    /** The hotel is always full. */
    String act(String action) {
        if (action.equals("book hotel")) {
            throw new IllegalStateException("no room");
        }
        actions.putIfAbsent(EffectToken.current().text(), action);
        return action;
    }

    /** The network can be unavailable, or lose the answer. */
    String request(String action) {
        return Sweep.request("the provider", () -> act(action));
    }

    String actAfter(String action, int millis) throws InterruptedException {
        TestSession.sleep(Duration.ofMillis(millis));
        return act(action);
    }

    String actWithReceipt(String action) {
        return receipt(act(action));
    }

    /** A receipt is too large for the journal, so it goes to the checkpoint store. */
    static String receipt(String action) {
        return action + ".".repeat(2_000);
    }

    /** As in the tutorial, large amounts are declined and the first response is lost. */
    String charge(int cents) throws IOException {
        if (cents > 10_000) {
            throw new IllegalArgumentException("card declined");
        }
        if (actions.putIfAbsent(EffectToken.current().text(), "charge") == null) {
            throw new IOException("connection reset");
        }
        return "charge";
    }

    List<String> actions() {
        return List.copyOf(actions.values());
    }

    /** Each history lists its actions in order, separated by commas. */
    void assertHistoryIsOneOf(String... histories) {
        require(List.of(histories).contains(String.join(", ", actions())));
    }

    /** A cancelled graph may stop early, but any other one must carry out all these actions. */
    void assertHistoryOf(GraphHandle<?> graph, String... expected) {
        int count = Outcomes.isCancelled(graph) ? Math.min(actions.size(), expected.length) : expected.length;
        require(actions().equals(List.of(expected).subList(0, count)));
    }

    private void require(boolean isRight) {
        if (!isRight) {
            throw new AssertionError("the services have carried out " + actions());
        }
    }
}
