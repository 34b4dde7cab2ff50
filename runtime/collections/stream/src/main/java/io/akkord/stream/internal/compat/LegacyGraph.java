package io.akkord.stream.internal.compat;

import io.akkord.api.Graph;
import io.akkord.api.Parts;
import io.akkord.api.Session;
import io.akkord.api.StreamFigures;
import io.akkord.api.Task;
import io.akkord.stream.plan.Branch;
import io.akkord.stream.plan.Head;
import io.akkord.stream.plan.Rules;
import io.akkord.stream.round.Retries;
import io.akkord.stream.round.Series;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The tasks of a round of cluster version 2. Its outputs are what the next one begins with. */
final class LegacyGraph {

    static final String ORIGIN = "origin";
    static final String PLAN = "plan-";
    static final String WRITE = "write-";
    static final String PROGRESS = "progress";
    private static final String TALLY = "tally";

    /** What a round lasts, and so what is read again when it fails, unless its batches are further apart. */
    private static final long ROUND_MILLIS = 10_000;

    private static final int MOST_STEPS = 100;
    private static final int STEPS_IN_A_HURRY = 10;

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

    static Graph of(Session session, Round round, Unfinished unfinished) {
        return new LegacyGraph(session, round).build(unfinished);
    }

    /** Where a stream stands after some batches. The states are those of each keyed stage, by the index of the stage. */
    record Outcome(
            Task<Progress> first,
            Task<Progress> progress,
            Task<Tally> tally,
            Map<Integer, List<Task<KeyedState>>> states) {}

    /** Repeats the recorded batches, and plans no others. */
    static Outcome repeat(Session session, Round round, Unfinished unfinished) {
        return new LegacyGraph(session, round)
                .batches(unfinished, unfinished.batches().size());
    }

    static String stateOutput(int stage, int lane) {
        return "state-" + stage + "-" + lane;
    }

    /** A round of no batches, no state and no successor, with which a later life begins. */
    static Graph beginning(Session session, String stream, Program program, Progress origin) {
        Task<Progress> progress = Task.literal(origin);
        return new Graph(new LegacyGraph(session, new Round(stream, origin.life(), 0, 0, false, program))
                .outputs(progress, progress, Task.literal(Tally.NONE)));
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

    private Outcome batches(Unfinished unfinished, int steps) {
        Program program = round.program();
        Planning planning = new Planning(program.sources(), rules.ends());
        Progress.Advance advance = new Progress.Advance(rules.latenessMillis(), rules.idleMillis());
        Writing writing = new Writing(
                round.stream() + "-" + round.life().mark(), program.sink(), rules.aside(), unfinished.firstUnwritten());
        Task<Progress> progress = inherited(
                PROGRESS, Progress.class, () -> recorded(unfinished.origin().orElseThrow(), ORIGIN));
        Task<Tally> tally = inherited(TALLY, Tally.class, () -> Task.literal(Tally.NONE));
        Task<Progress> first = progress;
        Task<Tally> tallyBefore = tally;

        for (int step = 0; step < steps; step++) {
            Task<Batch> batch = step < unfinished.batches().size()
                    ? Task.combine(
                            Planning::again, Task.literal(unfinished.batches().get(step)), progress, tallyBefore)
                    : Task.combine(planning, progress, due(step), tallyBefore);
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
        return new Outcome(first, progress, tally, states);
    }

    private Graph build(Unfinished unfinished) {
        int steps = Math.max(steps(), unfinished.batches().size());
        Outcome end = batches(unfinished, steps);
        Map<String, Task<?>> outputs = outputs(end.first(), end.progress(), end.tally());
        // A timer also in a hurry: an inline session would run each round on the stack of the one before.
        Task<Object> due = round.hurries() ? loosely(Task.after(Duration.ofMillis(1))) : due(steps);
        outputs.put(
                "next",
                Task.combine(round, end.progress(), end.tally(), due)
                        .withRetry(Retries.PATIENTLY)
                        .effect());
        return new Graph(outputs);
    }

    private Map<String, Task<?>> outputs(Task<Progress> first, Task<Progress> progress, Task<Tally> tally) {
        Map<String, Task<?>> outputs = new LinkedHashMap<>();
        outputs.put(PROGRESS, progress);
        outputs.put(TALLY, tally);
        outputs.put(StreamFigures.OUTPUT, Task.combine(Progress::figures, first, progress, tally));
        for (Keepers keepers : only(Keepers.class)) {
            IntStream.range(0, rules.lanes())
                    .forEach(lane -> outputs.put(stateOutput(keepers.index, lane), keepers.states.get(lane)));
        }
        return outputs;
    }

    private int steps() {
        return round.hurries()
                ? STEPS_IN_A_HURRY
                : (int) Math.max(1, Math.min(MOST_STEPS, ROUND_MILLIS / rules.everyMillis()));
    }

    private Task<Object> due(int step) {
        return loosely(
                round.hurries() || step == 0
                        ? Task.literal(step)
                        : Task.after(Duration.ofMillis(step * rules.everyMillis())));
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
