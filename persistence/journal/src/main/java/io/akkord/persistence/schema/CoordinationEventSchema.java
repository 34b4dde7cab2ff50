package io.akkord.persistence.schema;

import io.akkord.core.coordination.Answer;
import io.akkord.core.coordination.Answer.Outcome;
import io.akkord.core.coordination.CoordinationEvent;
import io.akkord.core.coordination.CoordinationEvent.AskAnswered;
import io.akkord.core.coordination.CoordinationEvent.AskForgotten;
import io.akkord.core.coordination.CoordinationEvent.CoordinationRestated;
import io.akkord.core.coordination.CoordinationEvent.CoordinationStarted;
import io.akkord.core.coordination.CoordinationEvent.ItemPut;
import io.akkord.core.coordination.CoordinationEvent.ItemTaken;
import io.akkord.core.coordination.CoordinationEvent.LeaseBegun;
import io.akkord.core.coordination.CoordinationEvent.LeaseEnded;
import io.akkord.core.coordination.CoordinationEvent.RateUsed;
import io.akkord.core.coordination.CoordinationEvent.VariableSet;
import io.akkord.core.coordination.Need;
import java.util.List;

/** The journal of limits, locks, variables, queues and events. */
public final class CoordinationEventSchema {

    /** Its persistence id. */
    public static final String ID = "coordination";

    public static final EventSchema<CoordinationEvent> INSTANCE = schema();

    private CoordinationEventSchema() {}

    private static EventSchema<CoordinationEvent> schema() {
        SchemaTable<CoordinationEvent> all = new SchemaTable<>();
        all.writes(
                1,
                CoordinationStarted.class,
                CoordinationStartedV1.class,
                e -> new CoordinationStartedV1(e.epoch(), e.node(), e.token()),
                v -> new CoordinationStarted(v.epoch(), v.node(), v.token()));
        all.writes(
                1,
                CoordinationRestated.class,
                CoordinationRestatedV1.class,
                e -> new CoordinationRestatedV1(e.epoch(), e.node(), e.token()),
                v -> new CoordinationRestated(v.epoch(), v.node(), v.token()));
        all.writes(
                1,
                LeaseBegun.class,
                LeaseBegunV1.class,
                e -> new LeaseBegunV1(e.owner(), e.lease(), e.version()),
                v -> new LeaseBegun(v.owner(), v.lease(), v.version()));
        all.writes(
                1,
                LeaseEnded.class,
                LeaseEndedV1.class,
                e -> new LeaseEndedV1(e.owner()),
                v -> new LeaseEnded(v.owner()));
        all.writes(
                1,
                AskForgotten.class,
                AskForgottenV1.class,
                e -> new AskForgottenV1(e.owner(), e.version(), e.ask()),
                v -> new AskForgotten(v.owner(), v.version(), v.ask()));
        all.writes(
                1,
                RateUsed.class,
                RateUsedV1.class,
                e -> new RateUsedV1(e.counter(), e.millis(), e.periodMillis()),
                v -> new RateUsed(v.counter(), v.millis(), v.periodMillis()));
        all.writes(
                1,
                VariableSet.class,
                VariableSetV1.class,
                e -> new VariableSetV1(e.name(), e.value()),
                v -> new VariableSet(v.name(), v.value()));
        all.writes(
                1,
                ItemPut.class,
                ItemPutV1.class,
                e -> new ItemPutV1(e.queue(), e.value()),
                v -> new ItemPut(v.queue(), v.value()));
        all.writes(
                1, ItemTaken.class, ItemTakenV1.class, e -> new ItemTakenV1(e.queue()), v -> new ItemTaken(v.queue()));
        all.writes(1, AskAnswered.class, AskAnsweredV1.class, AskAnsweredV1::of, AskAnsweredV1::event);
        return all;
    }

    record CoordinationStartedV1(long epoch, String node, long token) {}

    record CoordinationRestatedV1(long epoch, String node, long token) {}

    record LeaseBegunV1(String owner, long lease, long version) {}

    record LeaseEndedV1(String owner) {}

    record AskForgottenV1(String owner, long version, long ask) {}

    record RateUsedV1(String counter, long millis, long periodMillis) {}

    record VariableSetV1(String name, byte[] value) {}

    record ItemPutV1(String queue, byte[] value) {}

    record ItemTakenV1(String queue) {}

    record NeedV1(String counter, int size, long periodMillis) {}

    record AskAnsweredV1(
            String owner, long version, long ask, String outcome, long number, byte[] value, List<NeedV1> holds) {

        static AskAnsweredV1 of(AskAnswered e) {
            Answer answer = e.answer();
            List<NeedV1> holds = e.holds().stream()
                    .map(need -> new NeedV1(need.counter(), need.size(), need.periodMillis()))
                    .toList();
            return new AskAnsweredV1(
                    e.owner(),
                    e.version(),
                    answer.ask(),
                    answer.outcome().name(),
                    answer.number(),
                    answer.value(),
                    holds);
        }

        AskAnswered event() {
            List<Need> needs = holds.stream()
                    .map(need -> new Need(need.counter(), need.size(), need.periodMillis()))
                    .toList();
            return new AskAnswered(owner, version, new Answer(ask, Outcome.valueOf(outcome), number, value), needs);
        }
    }
}
