package io.akkord.stream.internal.job;

import io.akkord.stream.internal.clock.Ticks;
import io.akkord.stream.internal.operator.KeyedOperator;
import io.akkord.stream.internal.plan.Head;
import io.akkord.stream.internal.plan.TimeRules;
import io.akkord.stream.value.StreamException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Makes a program say what happens to the records that come behind the watermark. */
public final class LateChoice {

    private LateChoice() {}

    /** Throws if records can be late or out of order, and the options are silent about them. */
    public static void require(String stream, Job job) {
        Settings settings = job.settings();
        TimeRules time = settings.time();
        if (settings.waitsForEnd() || time.late() == TimeRules.Late.FAILS) {
            return;
        }
        List<String> open = new ArrayList<>();
        if (!time.dropsLate(settings.rules().aside().isPresent())) {
            exposed(job, KeyedOperator::hasLateRecords)
                    .ifPresent(
                            shape -> open.add(
                                    "a record can be late for its operator \"" + shape
                                            + "\"; keep such records with StreamOptions.withDeadLetterSink, or drop them with droppingLate()"));
        }
        if (!time.acceptsDisorder()) {
            exposed(job, KeyedOperator::dependsOnOrder)
                    .ifPresent(shape -> open.add("a record can reach its operator \"" + shape
                            + "\" after a later one; allow that with StreamOptions.acceptingDisorder()"));
        }
        if (!open.isEmpty()) {
            throw new StreamException("stream " + stream + " is not started: " + String.join(". Also, ", open)
                    + ". To fail at such a record instead, use failingOnLate(). withMaxOutOfOrderness sets how long the stream"
                    + " waits for it, and untilEnd() waits for the end of a complete input");
        }
    }

    /** The shape of such an operator whose records bring their own times. */
    private static Optional<String> exposed(Job job, Predicate<KeyedOperator> which) {
        return job.stages(Stage.Keyed.class).entrySet().stream()
                .filter(stage -> which.test(stage.getValue().operator()))
                .filter(stage -> job.sourcesOf(job.inputsOf(stage.getKey())).stream()
                        .anyMatch(
                                source -> hasOwnTimes(((Stage.Read) job.stages().get(source)).head())))
                .map(stage -> stage.getValue().operator().shape())
                .findFirst();
    }

    private static boolean hasOwnTimes(Head.Read head) {
        return head.time().isPresent() && !(head.source() instanceof Ticks);
    }
}
