package io.akkord.core.supervisor;

import io.akkord.core.await.Given;
import io.akkord.core.await.KeptAnswer;
import io.akkord.core.await.WaitTable;
import io.akkord.core.supervisor.state.GraphView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the calls whose answers the next run of an entity keeps. */
final class EntityAnswers {

    private static final long MOST_RECORDED_BYTES = 4 << 20;
    private static final long MOST_STORED_BYTES = 16 << 20;

    /** The callers of so many calls may still be fetching their answers, however large these are. */
    private static final int LEAST_ANSWERS = 8;

    private static final int NO_TASK = -1;

    /** @param task has the value, or is {@link #NO_TASK} if the answer is complete */
    private record Answer(long call, int task, KeptAnswer known, boolean isStored) {

        Answer forgotten() {
            return new Answer(call, NO_TASK, KeptAnswer.FORGOTTEN, false);
        }
    }

    private final GraphView state;
    private final List<Answer> remembered;

    EntityAnswers(GraphView state) {
        this.state = state;
        List<Answer> all = new ArrayList<>();
        state.inheritance()
                .answers()
                .forEach((call, kept) ->
                        all.add(new Answer(call, NO_TASK, kept, kept.value().stored() != 0)));
        IntStream.range(0, state.tasks().count())
                .filter(state.graph()::hasKey)
                .forEach(task ->
                        KeptAnswer.callOf(state.graph().key(task)).ifPresent(call -> all.add(answerOf(call, task))));
        int first = Math.max(0, all.size() - WaitTable.REMEMBERED_SIGNALS);
        this.remembered = Stream.concat(
                        all.subList(0, first).stream().map(Answer::forgotten),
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

    /** Returns the answers to the calls that the next run remembers. */
    Map<Long, KeptAnswer> kept(Map<Integer, Given> results, WaitTable next) {
        Map<Long, KeptAnswer> kept = new LinkedHashMap<>();
        remembered.stream()
                .filter(answer -> next.hasReceived(answer.call()))
                .forEach(answer -> kept.put(
                        answer.call(),
                        answer.task() == NO_TASK
                                ? answer.known()
                                : KeptAnswer.of(
                                        results.getOrDefault(answer.task(), Given.NOTHING),
                                        answer.known().size())));

        return kept;
    }
}
