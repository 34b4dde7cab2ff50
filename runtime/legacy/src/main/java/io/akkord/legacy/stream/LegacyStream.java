package io.akkord.legacy.stream;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.job.Pipeline;
import io.akkord.stream.internal.job.Stage;
import io.akkord.stream.internal.round.FitCheck;
import io.akkord.stream.internal.round.RecordedRound;
import io.akkord.stream.internal.round.Recovery;
import io.akkord.stream.internal.round.Series;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A stream in the format of release 0.2. */
public record LegacyStream(Series series, List<GraphStatus> rounds) {

    private static final Pattern PARALLELISM = Pattern.compile(" in (\\d+) lanes$");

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

    /** Converts the stream. Returns false if the rounds have changed, so that the caller has to look again. */
    public boolean tryStart(Pipeline pipeline, Progress from) {
        Program program = programOf(pipeline, from);
        if (from.hasEnded()) {
            StreamLog.warn("Stream " + series.stream()
                    + " has finished permanently, and reads nothing that has arrived since. Rewind or delete it,"
                    + " and use StreamOptions.availableNow() to read what is new in each run.");
            return true;
        }
        series.requireNoGap(rounds, from.batches() > 0);
        Job job = pipeline.compile(false);
        requireStateFits(job, program.rules().lanes());
        if (series.cancelForRestart(rounds)) {
            return false;
        }
        Unfinished recorded = unfinished(from.batches());
        Unfinished left = new Unfinished(Optional.of(from), recorded.batches(), recorded.firstUnwritten());
        Round round = new Round(series.stream(), from.life(), series.next(rounds), base(), true, program);
        return series.claim(round.number(), Conversion.graph(series, round, left, job));
    }

    private static Program programOf(Pipeline pipeline, Progress stored) {
        String shape = stored.life().shape();
        Matcher lanes = PARALLELISM.matcher(shape);
        int parallelism = lanes.find()
                ? Integer.parseInt(lanes.group(1))
                : pipeline.settings().parallelism();
        Program program = LegacyPrograms.toProgram(pipeline, parallelism);
        if (!shape.equals(program.shape())) {
            throw LegacyPrograms.tooNew(program.shape() + " in place of " + shape);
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
            programOf(pipeline, progress);
            Conversion conversion = Conversion.of(series.stream(), pipeline.compile(false));
            return new Recovery(
                    conversion.checkpoint(progress, Tally.NONE, List.of()),
                    conversion.offsets(progress),
                    Optional.empty());
        });
    }
}
