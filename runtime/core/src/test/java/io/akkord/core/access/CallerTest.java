package io.akkord.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.admin.Condition;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.graph.Provenance;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CallerTest {

    private static final Map<String, User> LISTED = Map.of(
            "vera",
            user(Right.VIEWER),
            "ada",
            user(Right.SUBMITTER),
            "bob",
            user(Right.SUBMITTER),
            "olga",
            user(Right.OPERATOR));

    private static User user(Right right) {
        return new User(right, List.of(), Quota.NONE);
    }

    private static Caller caller(String name) {
        return new Caller(name, new Users(LISTED, Right.NONE));
    }

    private static GraphSummary graph(int tasks, Optional<String> owner) {
        GraphStatus status = new GraphStatus(
                new GraphId("nightly"), GraphStatus.State.RUNNING, tasks, 0, 0, 0, 0, 0, 1, 0, Optional.empty());
        return new GraphSummary(
                status, Condition.NONE, owner.map(name -> new Provenance(name, "Main")), 0, 0, "", List.of());
    }

    private static List<Action> denied(Caller caller) {
        return Arrays.stream(Action.values())
                .filter(action -> caller.refusal(action, "x").isPresent())
                .toList();
    }

    @Test
    void viewersOnlyLookSubmittersLeaveNodesAloneAndOperatorsDoEverything() {
        assertThat(denied(caller("vera")))
                .doesNotContain(Action.VIEW, Action.READ_JOURNAL)
                .hasSize(Action.values().length - 2);
        assertThat(denied(caller("ada"))).containsExactly(Action.DRAIN, Action.ACT_AS_NODE);
        assertThat(denied(caller("olga"))).isEmpty();
    }

    @Test
    void whoIsNotListedOrHasNoNameMayNothingAndIsToldWhatToDo() {
        assertThat(denied(caller("eve"))).containsExactly(Action.values());
        assertThat(denied(caller(""))).containsExactly(Action.values());
        assertThat(caller("eve").refusal(Action.VIEW, "").orElseThrow()).contains("viewer", "akkord.access.users.eve");
        assertThat(caller("").refusal(Action.DRAIN, "host:1").orElseThrow())
                .contains("drain host:1", "operator", "--token-file");
    }

    @Test
    void whileNobodyIsListedANameChangesNothing() {
        assertThat(denied(new Caller("eve", Users.NOBODY))).isEmpty();
        assertThat(denied(new Caller("eve", new Users(Map.of(), Right.NONE)))).containsExactly(Action.values());
    }

    @Test
    void submittersMustOwnWhatTheyChangeButForScatteredValuesThatTheyBring() {
        assertThat(Arrays.stream(Action.values()).filter(action -> caller("ada").mustOwn(action, "nightly")))
                .containsExactlyInAnyOrder(
                        Action.SUBMIT,
                        Action.EXTEND,
                        Action.SCHEDULE,
                        Action.TRIGGER,
                        Action.BACKFILL,
                        Action.SIGNAL,
                        Action.CANCEL,
                        Action.CANCEL_TASK,
                        Action.RETRY_TASK,
                        Action.RESET,
                        Action.PAUSE,
                        Action.RESUME,
                        Action.REASSIGN,
                        Action.ACCEPT_CODE,
                        Action.RESOLVE_DIVERGENCE,
                        Action.DECLARE_LOST,
                        Action.DELETE);
        assertThat(caller("olga").mustOwn(Action.DELETE, "nightly")).isFalse();
        assertThat(caller("ada").mustOwn(Action.SIGNAL, "scattered.ab")).isFalse();
        assertThat(caller("ada").mustOwn(Action.DELETE, "scattered.ab")).isTrue();
    }

    @Test
    void theGraphOfAnotherOrOfNobodyIsForOperatorsUnlessItHasNoTasks() {
        assertThat(caller("ada").refusal(Action.CANCEL, graph(1, Optional.of("ada"))))
                .isEmpty();
        assertThat(caller("bob")
                        .refusal(Action.CANCEL, graph(1, Optional.of("ada")))
                        .orElseThrow())
                .startsWith("bob may not cancel nightly, which belongs to ada: that needs the role operator,"
                        + " and bob has submitter");
        assertThat(caller("bob").refusal(Action.CANCEL, graph(1, Optional.empty())))
                .isPresent();
        assertThat(caller("bob").refusal(Action.SUBMIT, graph(0, Optional.empty())))
                .isEmpty();
    }

    @Test
    void clientsWithoutANameShareTheGraphsThatAreNoUsers() {
        Caller unnamed = new Caller("", new Users(LISTED, Right.SUBMITTER));

        assertThat(unnamed.refusal(Action.CANCEL, graph(1, Optional.of("cron"))))
                .isEmpty();
        assertThat(unnamed.refusal(Action.CANCEL, graph(1, Optional.of("ada")))).isPresent();
    }
}
