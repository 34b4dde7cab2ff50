package io.akkord.legacy.stream;

import io.akkord.api.Parts;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.stream.internal.plan.Branch;
import io.akkord.stream.internal.plan.Head;
import io.akkord.stream.internal.plan.Rules;
import io.akkord.stream.internal.round.Retries;
import io.akkord.stream.internal.round.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds the tasks that repeat the recorded batches of a stream of release 0.2, from the outputs of its last completed round. */
final class LegacyGraph {

    static final String ORIGIN = "origin";
    static final String PLAN = "plan-";
    static final String WRITE = "write-";
    static final String PROGRESS = "progress";
    static final String TALLY = "tally";

    private final Session session;
    private final Round round;
    private final Rules rules;
    private final List<Stage> stages = new ArrayList<>();
    private final List<Stage> last;
    private int sources;

    private LegacyGraph(Session session, Round round) {
        this.session = session;
        this.round = round;
        this.rules = round.program().rules();
        this.last = round.program().branches().stream()
                .map(branch -> stage(branch, Optional.empty()))
                .toList();
    }

    /** Where a stream stands after some batches. The states are those of each keyed stage, by the index of the stage. */
    record Outcome(Task<Progress> progress, Task<Tally> tally, Map<Integer, List<Task<KeyedState>>> states) {}

    /** Repeats the recorded batches, and plans no others. */
    static Outcome repeat(Session session, Round round, Unfinished unfinished) {
        return new LegacyGraph(session, round).batches(unfinished);
    }

    static String stateOutput(int stage, int lane) {
        return "state-" + stage + "-" + lane;
    }

    /** The tasks of a branch, batch after batch. */
    private abstract class Stage {
        final Task<List<Map<?, ?>>> tables;
        List<Task<Parts<Object>>> lanes = List.of();

        Stage(Branch branch) {
            this.tables = Task.gather(
                    branch.tables().stream().map(session::<Map<?, ?>>published).toList());
        }

        <T> Stream<Task<T>> parts(int index) {
            return lanes.stream().map(lane -> part(lane, index));
        }
    }

    private final class Readers extends Stage {
        final Reading reading;

        Readers(Branch branch, Reading reading) {
            super(branch);
            this.reading = reading;
        }

        void step(Task<Batch> batch) {
            lanes = IntStream.range(0, rules.lanes())
                    .mapToObj(lane -> Task.combine(reading, batch, Task.literal(lane), tables)
                            .withRetry(Retries.OUTSIDE))
                    .toList();
        }
    }

    private final class Keepers extends Stage {
        final Keying keying;
        final List<Stage> inputs;
        final int index = stages.size();
        List<Task<KeyedState>> states = IntStream.range(0, rules.lanes())
                .mapToObj(lane ->
                        inherited(stateOutput(index, lane), KeyedState.class, () -> Task.literal(KeyedState.EMPTY)))
                .toList();

        Keepers(Branch branch, Keying keying, List<Stage> inputs) {
            super(branch);
            this.keying = keying;
            this.inputs = inputs;
        }

        void step(Task<Batch> batch) {
            lanes = IntStream.range(0, rules.lanes())
                    .mapToObj(lane -> Task.combine(
                            keying,
                            states.get(lane),
                            LegacyGraph.<KeyedState>gather(inputs, StageResult.RECORDS + lane),
                            batch,
                            tables))
                    .toList();
            states = this.<KeyedState>parts(StageResult.OWN).toList();
        }
    }

    /** Adds it behind those that feed it; sources come in the order of {@link Program#sources}. */
    private Stage stage(Branch branch, Optional<Outlet.ByKey> next) {
        Outlet outlet = new Outlet(
                branch.steps(),
                branch.tables(),
                next,
                rules.skipsPoison(),
                rules.aside().isPresent(),
                round.life().since());
        Stage stage;
        if (branch.head() instanceof KeyedHead keyed) {
            List<Stage> inputs = keyed.inputs().stream()
                    .map(input -> stage(
                            input.branch(),
                            Optional.of(new Outlet.ByKey(
                                    keyed.operator(), input.side(), input.key(), input.value(), rules.lanes()))))
                    .toList();
            stage = new Keepers(branch, new Keying(keyed.operator(), outlet), inputs);
        } else {
            stage = new Readers(
                    branch,
                    new Reading(
                            (Head.Read) branch.head(),
                            sources++,
                            rules,
                            round.life(),
                            round.program().refusesLate(),
                            outlet));
        }
        stages.add(stage);
        return stage;
    }

    private Outcome batches(Unfinished unfinished) {
        Program program = round.program();
        Progress.Advance advance = new Progress.Advance(rules.latenessMillis(), rules.idleMillis());
        Writing writing = new Writing(
                round.stream() + "-" + round.life().mark(), program.sink(), rules.aside(), unfinished.firstUnwritten());
        Task<Progress> progress = inherited(
                PROGRESS, Progress.class, () -> recorded(unfinished.origin().orElseThrow(), ORIGIN));
        Task<Tally> tally = inherited(TALLY, Tally.class, () -> Task.literal(Tally.NONE));
        Task<Tally> tallyBefore = tally;

        for (int step = 0; step < unfinished.batches().size(); step++) {
            Task<Batch> batch = Task.combine(
                    Planning::again, Task.literal(unfinished.batches().get(step)), progress, tallyBefore);
            Task<Batch> planned =
                    batch.withRetry(Retries.OUTSIDE).impure().checkpointed().withKey(PLAN + step);
            only(Readers.class).forEach(readers -> readers.step(planned));
            progress = Task.combine(
                    advance,
                    progress,
                    planned,
                    LegacyGraph.<Progress.Seen>gather(only(Readers.class), StageResult.OWN));
            only(Keepers.class).forEach(keepers -> keepers.step(planned));
            Task<Writing.Delivery> delivery = Task.combine(
                    Writing::gather,
                    planned,
                    LegacyGraph.<List<Object>>gather(last, StageResult.RECORDS),
                    LegacyGraph.<Writing.Aside>gather(stages, StageResult.ASIDE));
            tallyBefore = tally;
            tally = Task.combine(writing, delivery, tally)
                    .withRetry(Retries.OUTSIDE)
                    .effect()
                    .withKey(WRITE + step);
        }
        Map<Integer, List<Task<KeyedState>>> states = new TreeMap<>();
        only(Keepers.class).forEach(keepers -> states.put(keepers.index, keepers.states));
        return new Outcome(progress, tally, states);
    }

    private <T> Task<T> inherited(String output, Class<T> type, Supplier<Task<T>> first) {
        return round.base() == 0 ? first.get() : Task.of(Series.id(round.stream(), round.base()), output, type);
    }

    private static <T> Task<T> recorded(T value, String key) {
        return Task.literal(value).checkpointed().withKey(key);
    }

    private <S extends Stage> List<S> only(Class<S> kind) {
        return stages.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private static <T> Task<List<T>> gather(List<? extends Stage> from, int part) {
        return Task.gather(from.stream().flatMap(stage -> stage.<T>parts(part)).toList());
    }

    private static <T> Task<T> part(Task<Parts<Object>> whole, int index) {
        return loosely(Task.part(whole, index));
    }

    @SuppressWarnings("unchecked") // StageResult says which type a part has
    private static <T> Task<T> loosely(Task<?> task) {
        return (Task<T>) task;
    }
}
