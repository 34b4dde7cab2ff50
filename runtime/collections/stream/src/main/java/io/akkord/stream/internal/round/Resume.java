package io.akkord.stream.internal.round;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Operation1;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.job.Settings;
import io.akkord.stream.value.StreamException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Takes a stream over with its stored job. It runs on a worker, so the caller needs none of the program's classes. */
public record Resume(
        String stream,
        boolean acceptsLosses,
        Optional<Instant> rewindTo,
        Optional<String> skip,
        boolean acceptsDuplicates)
        implements Operation1<Job, Optional<String>> {

    /** Returns the id of the round that records a rewind. */
    @Override
    public Optional<String> apply(Job stored) {
        Settings settings = stored.settings().acceptingOnce(acceptsLosses);
        Takeover takeover = Takeover.by(
                Series.inTask(stream),
                stored.withSettings(skip.map(settings::skipping).orElse(settings)));
        if (rewindTo.isEmpty()) {
            takeover.start();
        }
        return rewindTo.map(time -> takeover.rewind(time, acceptsDuplicates).value());
    }

    /** Runs this on a worker, and waits for it. */
    public void run(SeriesCalls calls) {

        String verb = rewindTo.isPresent() ? "rewind" : acceptsLosses ? "accept-loss" : "resume";
        calls.request(verb, this).ifPresent(round -> calls.awaitPrepared(new GraphId(round)));
    }

    /** An earlier round has the same job, unless a program has taken the stream over since. */
    static GraphId withJob(Series series, List<GraphStatus> rounds) {
        for (int i = rounds.size() - 1; i >= 0; i--) {
            RecordedRound round = RecordedRound.of(series.session(), rounds.get(i));
            if (round.has(RoundKeys.JOB)
                    || (round.tasks().containsKey(RoundKeys.JOB)
                            && !rounds.get(i).state().isFinal())) {
                return round.handle().id();
            }
            if (round.tasks().containsKey(RoundKeys.ORIGIN)) {
                break;
            }
        }
        throw needsProgram();
    }

    static StreamException needsProgram() {
        return new StreamException(
                "the stream has not stored its latest program, because it was stopped before it could, or has not been"
                        + " converted from an earlier release yet; start it from its program");
    }
}
