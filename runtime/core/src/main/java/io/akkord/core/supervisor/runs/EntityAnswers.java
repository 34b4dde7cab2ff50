package io.akkord.core.supervisor.runs;

import io.akkord.api.EntityGraph;
import io.akkord.core.await.Given;
import io.akkord.core.await.KeptAnswer;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.status.ResultLookup;
import io.akkord.core.supervisor.status.TaskResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the calls that the next run of an entity remembers, and those among them whose answers it keeps. */
final class EntityAnswers {

    private static final long MOST_RECORDED_BYTES = 4 << 20;
    private static final long MOST_STORED_BYTES = 16 << 20;

    /** The callers of so many calls may still be fetching their answers, however large these are. */
    private static final int LEAST_ANSWERS = 8;

    private static final int NO_TASK = -1;

    /** @param task has the value, or is {@link #NO_TASK} if the answer is complete */
    private record Answer(long call, int task, KeptAnswer known, boolean isStored) {

        Answer forgotten() {
            return new Answer(call, NO_TASK, KeptAnswer.FORGOTTEN.repeatable(known.isRepeatable()), false);
        }

        Answer repeatable(boolean repeatable) {
            return new Answer(call, task, known.repeatable(repeatable), isStored);
        }
    }

    private final GraphView state;
    private final List<Answer> remembered;
    private final Set<Long> dropped;

    EntityAnswers(GraphView state) {
        this.state = state;
        List<Answer> all = new ArrayList<>();
        state.inheritance()
                .answers()
                .forEach((call, kept) ->
                        all.add(new Answer(call, NO_TASK, kept, kept.value().stored() != 0)));
        IntStream.range(0, state.tasks().count()).filter(state.graph()::hasKey).forEach(task -> KeptAnswer.callOf(
                        state.graph().key(task))
                .ifPresent(call -> all.add(answerOf(call, task)
                        .repeatable(EntityGraph.isRepeatable(state.graph().key(task))))));
        int first = Math.max(0, all.size() - NextRun.REMEMBERED_SIGNALS);
        List<Answer> old = all.subList(0, first);
        this.dropped = old.stream()
                .filter(answer -> !answer.known().isRepeatable())
                .map(Answer::call)
                .collect(Collectors.toSet());
        this.remembered = Stream.concat(
                        old.stream()
                                .filter(answer -> answer.known().isRepeatable())
                                .map(Answer::forgotten),
                        withinLimits(all.subList(first, all.size())).stream())
                .toList();
    }

    private Answer answerOf(long call, int task) {
        TaskResult result = ResultLookup.of(state, task);
        if (result instanceof TaskResult.Failed failed) {
            return new Answer(
                    call,
                    NO_TASK,
                    KeptAnswer.of(
                            new KeptAnswer.Thrown(failed.key(), failed.node(), failed.attempt(), failed.failure())),
                    false);
        }
        Answer answer = new Answer(
                call,
                task,
                KeptAnswer.of(Given.NOTHING, state.tasks().size(task)),
                result instanceof TaskResult.InCheckpoint);
        return state.tasks().isDurable(task) ? answer : answer.forgotten();
    }

    private static List<Answer> withinLimits(List<Answer> answers) {
        List<Answer> limited = new ArrayList<>(answers);
        long recorded = 0;
        long stored = 0;
        for (int at = answers.size() - 1; at >= 0; at--) {
            Answer answer = answers.get(at);
            recorded += answer.isStored() ? 0 : answer.known().size();
            stored += answer.isStored() ? answer.known().size() : 0;
            boolean fits = answer.isStored() ? stored <= MOST_STORED_BYTES : recorded <= MOST_RECORDED_BYTES;
            if (!fits && at < answers.size() - LEAST_ANSWERS) {
                limited.set(at, answer.forgotten());
            }
        }
        return limited;
    }

    IntStream wanted() {
        return remembered.stream().mapToInt(Answer::task).filter(task -> task != NO_TASK);
    }

    /** Includes the calls that have not been served yet. */
    List<Long> rememberedCalls() {
        return state.waits().signalIds().stream()
                .filter(call -> !dropped.contains(call))
                .toList();
    }

    Map<Long, KeptAnswer> kept(Map<Integer, Given> results) {
        Map<Long, KeptAnswer> kept = new LinkedHashMap<>();
        for (Answer answer : remembered) {
            kept.put(
                    answer.call(),
                    answer.task() == NO_TASK
                            ? answer.known()
                            : KeptAnswer.of(
                                            results.getOrDefault(answer.task(), Given.NOTHING),
                                            answer.known().size())
                                    .repeatable(answer.known().isRepeatable()));
        }
        return kept;
    }
}
