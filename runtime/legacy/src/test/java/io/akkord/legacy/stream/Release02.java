package io.akkord.legacy.stream;

import io.akkord.api.Graph;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.StreamFigures;
import io.akkord.stream.internal.IncarnationIds;
import io.akkord.stream.internal.job.Pipeline;
import io.akkord.stream.internal.round.Series;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Submits rounds of one batch, with the operations and outputs that release 0.2 stored. */
public final class Release02 {

    private Release02() {}

    static Progress origin(String shape, long millis) {
        long none = Progress.NO_TIME;
        return new Progress(
                new Incarnation(IncarnationIds.next(), shape, none, Map.of()),
                0,
                millis,
                0,
                none,
                none,
                none,
                Map.of());
    }

    /** Runs a round that has no successor yet. */
    public static void completeRound(Session session, String stream, Pipeline pipeline) {
        Series series = Series.of(session, stream);
        series.awaitRecorded(Series.id(stream, submit(series, pipeline, false)));
    }

    /** Begins a round whose last task is due in ten seconds. */
    public static void beginRound(Session session, String stream, Pipeline pipeline) {
        submit(Series.of(session, stream), pipeline, true);
    }

    private static long submit(Series series, Pipeline pipeline, boolean continues) {
        Session session = series.session();
        List<GraphStatus> rounds = series.rounds();
        Program program = LegacyPrograms.toProgram(pipeline, pipeline.settings().parallelism());
        Progress from = new LegacyStream(series, rounds)
                .progress()
                .orElseGet(() -> origin(program.shape(), session.now().toEpochMilli()));
        Batch batch = session.compute(Task.combine(
                        new Planning(program.sources(), false),
                        Task.literal(from),
                        Task.<Object>literal(0),
                        Task.literal(Tally.NONE))
                .impure());
        Round round = new Round(
                series.stream(), from.life(), series.next(rounds), series.lastCompleted(rounds), false, program);
        LegacyGraph.Outcome end =
                LegacyGraph.repeat(session, round, new Unfinished(Optional.of(from), List.of(batch), 0));
        Map<String, Task<?>> outputs = new LinkedHashMap<>();
        outputs.put(LegacyGraph.PROGRESS, end.progress());
        outputs.put(LegacyGraph.TALLY, end.tally());
        outputs.put(
                StreamFigures.OUTPUT, Task.combine(Progress::figures, Task.literal(from), end.progress(), end.tally()));
        end.states()
                .forEach((stage, states) -> IntStream.range(0, states.size())
                        .forEach(lane -> outputs.put(LegacyGraph.stateOutput(stage, lane), states.get(lane))));
        if (continues) {
            Task<Object> due = Task.after(Duration.ofSeconds(10)).map(Release02::loosely);
            outputs.put(
                    "next",
                    Task.combine(round, end.progress(), end.tally(), due).effect());
        }
        series.claim(round.number(), new Graph(outputs));
        return round.number();
    }

    public static Object loosely(Object value) {
        return value;
    }
}
