package io.akkord.stream.internal.compat;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.job.Pipeline;
import io.akkord.stream.internal.job.Settings;
import io.akkord.stream.internal.job.Stage;
import io.akkord.stream.round.FitCheck;
import io.akkord.stream.round.RecordedRound;
import io.akkord.stream.round.Recovery;
import io.akkord.stream.round.Series;
import io.akkord.stream.round.Takeover;
import io.akkord.stream.value.StreamException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A stream in the format of cluster version 2, or one that is started while the cluster still has that version. */
public record LegacyStream(Series series, List<GraphStatus> rounds) {

    private static final Pattern PARALLELISM = Pattern.compile(" in (\\d+) lanes$");

    public boolean mayConvert() {
        return RuntimeSession.of(series.session()).supports(ClusterFeature.STREAM_STATE_FILES);
    }

    private long base() {
        return series.lastCompleted(rounds);
    }

    private Object output(String name) {
        return Results.await(
                series.session().attach(Series.id(series.stream(), base())).result(name));
    }

    /** The progress after the last completed round, or at the start if there is none. */
    public Optional<Progress> progress() {
        return base() > 0
                ? Optional.of((Progress) output(LegacyGraph.PROGRESS))
                : unfinished(0).origin();
    }

    private Unfinished unfinished(long firstBatch) {
        return Unfinished.of(
                series.recent(rounds).stream()
                        .skip(base() > 0 ? 1 : 0)
                        .map(RecordedRound::handle)
                        .toList(),
                firstBatch);
    }

    /** Returns false if the rounds have changed, so that the caller has to look again. */
    public boolean tryStart(Pipeline pipeline) {
        Optional<Progress> known = progress();
        boolean converts = mayConvert();
        Program program = programOf(pipeline, known, converts);
        if (known.filter(Progress::hasEnded).isPresent()) {
            StreamLog.warn("Stream " + series.stream()
                    + " has finished permanently, and reads nothing that has arrived since. Rewind or delete it,"
                    + " and use StreamOptions.availableNow() to read what is new in each run.");
            return true;
        }
        series.requireNoGap(
                rounds, known.filter(progress -> progress.batches() > 0).isPresent());
        Job job = pipeline.compile(false);
        requireStateFits(job, program.rules().lanes());
        if (series.cancelForRestart(rounds)) {
            return false;
        }
        Progress from = known.orElseGet(() -> Progress.origin(
                Incarnation.first(program.shape()), series.session().now().toEpochMilli()));
        Unfinished recorded = unfinished(from.batches());
        Unfinished left = new Unfinished(Optional.of(from), recorded.batches(), recorded.firstUnwritten());
        Round round = new Round(series.stream(), from.life(), series.next(rounds), base(), true, program);
        if (converts) {
            return series.claim(round.number(), Conversion.graph(series, round, left, job));
        }
        StreamLog.warn("Stream " + series.stream()
                + " follows the rules of release 0.2, which drops every record that is behind the"
                + " watermark, until the cluster's version is raised with \"akkord upgrade\".");
        return series.claim(round.number(), LegacyGraph.of(series.session(), round, left));
    }

    private static Program programOf(Pipeline pipeline, Optional<Progress> known, boolean converts) {
        if (!converts
                && !pipeline.settings().equals(Settings.of(pipeline.settings().rules()))) {
            throw LegacyPrograms.tooNew("these options");
        }
        Optional<String> shape = known.map(progress -> progress.life().shape());
        int parallelism = shape.map(PARALLELISM::matcher)
                .filter(stored -> converts && stored.find())
                .map(stored -> Integer.parseInt(stored.group(1)))
                .orElse(pipeline.settings().parallelism());
        Program program = LegacyPrograms.toProgram(pipeline, parallelism);
        if (shape.isPresent() && !shape.get().equals(program.shape())) {
            throw LegacyPrograms.tooNew(program.shape() + " in place of " + shape.get());
        }
        return program;
    }

    /** The caller has the new classes, and a partition of this format fits into memory. */
    private void requireStateFits(Job job, int parallelism) {
        job.stages(Stage.Keyed.class).forEach((index, stage) -> {
            try {
                for (int lane = 0; lane < parallelism && base() > 0; lane++) {
                    ((KeyedState) output(LegacyGraph.stateOutput(index, lane)))
                            .cells()
                            .keySet()
                            .forEach(stage.declared()::requireKey);
                }
            } catch (GraphNotFoundException | ClusterUnavailableException passing) {
                throw passing;
            } catch (AkkordException e) {
                throw FitCheck.unfit(stage, e);
            }
        });
    }

    /** The offsets in the current format, for a rewind. */
    public Optional<Recovery> withoutState(Pipeline pipeline) {
        return progress().map(progress -> {
            programOf(pipeline, Optional.of(progress), true);
            Conversion conversion = Conversion.of(series.stream(), pipeline.compile(false));
            return new Recovery(
                    conversion.checkpoint(progress, Tally.NONE, List.of()),
                    conversion.offsets(progress),
                    Optional.empty());
        });
    }

    public GraphId rewind(Pipeline pipeline, Instant time) {
        Progress now = series.look(current -> new LegacyStream(series, current).progress())
                .orElseThrow(
                        () -> new StreamException("it has nothing to rewind, as no round has completed; delete it"));
        Program program = programOf(pipeline, Optional.of(now), false);
        Progress origin =
                series.onWorker(new Rewinding(program.sources(), time.toEpochMilli(), program.reachMillis()), now);
        GraphId round =
                series.replace(number -> LegacyGraph.beginning(series.session(), series.stream(), program, origin));
        series.awaitRecorded(round);
        Takeover.by(series, pipeline).start();
        return round;
    }
}
