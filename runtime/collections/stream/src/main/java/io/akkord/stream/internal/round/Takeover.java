package io.akkord.stream.internal.round;

import io.akkord.api.AkkordException;
import io.akkord.api.Graph;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.internal.OldData;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.stream.internal.AppendingSink;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.job.FunctionHash;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.job.LateChoice;
import io.akkord.stream.internal.job.Layout;
import io.akkord.stream.internal.job.Pipeline;
import io.akkord.stream.internal.job.RepeatedRows;
import io.akkord.stream.internal.job.Stage;
import io.akkord.stream.internal.outbox.Batching;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.source.SourceRewind;
import io.akkord.stream.internal.source.SourceUse;
import io.akkord.stream.internal.task.Receipt;
import io.akkord.stream.internal.time.Watermark;
import io.akkord.stream.value.StreamException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Makes a stream continue with a program. If the program does not fit, it is refused before anything is cancelled. */
public final class Takeover {
    private final Series series;
    private final Function<Boolean, Job> compiler;
    private final Optional<Pipeline> pipeline;
    private final FitCheck fit;
    private boolean hasStopped;

    private Takeover(Series series, Function<Boolean, Job> compiler, Optional<Pipeline> pipeline) {
        this.series = series;
        this.compiler = compiler.andThen(job -> {
            // Refuses a sink whose limits are invalid.
            Batching.of(job);
            return job;
        });
        this.pipeline = pipeline;
        this.fit = new FitCheck(series);
    }

    public static Takeover by(Series series, Pipeline pipeline) {
        RepeatedRows.check(series.stream(), pipeline);
        LateChoice.require(series.stream(), pipeline.compile(true));
        FunctionHash code = new FunctionHash(RuntimeSession.of(series.session())::fingerprint);
        return new Takeover(series, shares -> pipeline.compile(shares, Optional.of(code)), Optional.of(pipeline));
    }

    /** Takes the stream over with the job that it has stored. */
    static Takeover by(Series series, Job stored) {
        return new Takeover(series, shares -> stored, Optional.empty());
    }

    public void start() {
        try {
            series.look(series::awaitWrites);
            boolean hasIt;
            do {
                hasIt = series.look(this::tryStart);
            } while (!hasIt);
        } catch (StreamException refused) {
            throw new StreamException(
                    "stream " + series.stream() + " is not started" + resumeFormer() + ": " + refused.getMessage(),
                    refused);
        }
    }

    /** The former program may have stored output between the first check and its cancellation. */
    private String resumeFormer() {
        if (!hasStopped) {
            return "";
        }
        if (!series.isInTask()) {
            try {
                new Resume(series.stream(), false, Optional.empty(), Optional.empty(), false)
                        .run(new SeriesCalls(series));
                return "";
            } catch (AkkordException e) {
                StreamLog.warn(
                        "The former program of stream " + series.stream() + " is not resumed: " + e.getMessage());
            }
        }
        return ", and its former program is paused";
    }

    private boolean tryStart(List<GraphStatus> rounds) {
        Optional<Recovery> stored = Recovery.of(series.recent(rounds));
        Optional<Boolean> converted = stored.isPresent()
                ? Optional.empty()
                : old(rounds).flatMap(old -> old.tryStart(series, rounds, this::program));
        if (converted.isPresent()) {
            return converted.get();
        }
        Recovery from = stored.orElseGet(() -> new Recovery(
                Checkpoint.empty(
                        Checkpoint.Life.begin(series.stream(), Watermark.NO_TIME, List.of()),
                        Layout.NONE,
                        Receipt.NONE),
                Offsets.START,
                Optional.empty()));
        Job job = compiler.apply(from.checkpoint().layout().shares());
        Recovery origin = adapt(from, job);
        if (from.offsets().ending() == BatchPlan.Ending.DRAIN
                && from.checkpoint().receipt().isOver()
                && series.next(rounds) == series.lastCompleted(rounds) + 1) {
            requireAllRead(origin, job);
            return true;
        }
        series.requireNoGap(
                rounds, stored.isPresent() && !from.checkpoint().receipt().isOver());
        if (series.cancelForRestart(rounds)) {
            hasStopped |= rounds.stream().anyMatch(round -> !round.state().isFinal() && round.workers() > 0);
            return false;
        }
        long number = series.next(rounds);
        return series.claim(number, new RoundGraph(series, number, job).first(origin, Cadence.FIRST));
    }

    /** Rounds that have completed without a checkpoint are of an earlier release, and must not be taken for a new stream. */
    private Optional<OldStreams> old(List<GraphStatus> rounds) {
        return series.lastCompleted(rounds) > 0
                ? Optional.of(OldData.require(OldStreams.class, "the stream " + series.stream()))
                : OldData.find(OldStreams.class);
    }

    private Pipeline program() {
        return pipeline.orElseThrow(Resume::needsProgram);
    }

    private Recovery adapt(Recovery from, Job job) {
        Checkpoint checkpoint = fit.adapt(from.checkpoint(), job);
        Offsets offsets = from.offsets()
                .restarted(
                        checkpoint.layout().sources(job).keySet(),
                        series.session().now().toEpochMilli());
        Offsets reached = from.inDoubt()
                .map(batch -> from.offsets().after(batch.plan(), batch.intake()))
                .orElse(from.offsets());
        List<Layout.Node> nodes = new ArrayList<>();
        for (Layout.Node node : checkpoint.layout().nodes()) {
            List<Integer> former = from.checkpoint()
                    .layout()
                    .find(node.id())
                    .map(Layout.Node::allSources)
                    .orElse(List.of());
            Watermark passed = former.stream()
                    .map(source -> reached.source(source).watermark())
                    .reduce(Watermark::min)
                    .orElse(Watermark.NONE);
            for (int source : node.allSources()) {
                offsets = former.contains(source) ? offsets : offsets.joining(source, passed);
            }
            // A new operator has missed all that its sources have passed.
            long read = node.allSources().stream()
                    .mapToLong(source -> reached.source(source).watermark().time())
                    .max()
                    .orElse(Watermark.NO_TIME);
            nodes.add(node.after(from.checkpoint().layout().find(node.id()), Math.max(passed.time(), read)));
        }
        return new Recovery(checkpoint.with(nodes), offsets, from.inDoubt());
    }

    private void requireAllRead(Recovery ended, Job job) {
        List<String> unread =
                series.onWorker(new UnreadInput(ended.checkpoint().layout().sources(job)), ended.offsets());
        if (!unread.isEmpty()) {
            throw new StreamException(
                    "it has finished permanently, but there are unread records in " + String.join(" and ", unread)
                            + ". Rewind or delete it. To read what is new in each run, use StreamOptions.availableNow() instead of untilEnd()");
        }
    }

    /** Drops the state, and gives all results from a time on again. It returns the round that records this. */
    public GraphId rewind(Instant time, boolean acceptsDuplicates) {
        try {

            if (compiler.apply(true).stages(Stage.Read.class).values().stream()
                    .anyMatch(stage -> stage.head().time().isEmpty())) {
                throw new StreamException(
                        "its records have the time at which they are read; use json or read, with the records' own times");
            }

            // The first call only checks. Until it is paused, the stream reads on and its sinks change their state.
            rewound(time, 0, acceptsDuplicates);
            return series.replace(number -> rewound(time, number, acceptsDuplicates));
        } catch (StreamException refused) {
            throw new StreamException(
                    "stream " + series.stream() + " is not rewound to " + time + ": " + refused.getMessage(), refused);
        }
    }

    private Graph rewound(Instant time, long number, boolean acceptsDuplicates) {
        Recovery now = series.look(rounds -> Recovery.of(series.recent(rounds))
                        .or(() -> old(rounds).flatMap(old -> old.withoutState(series, rounds, this::program))))
                .orElseThrow(
                        () -> new StreamException("it has nothing to rewind, as no round has completed; delete it"));
        Checkpoint last = now.checkpoint();
        long since = time.toEpochMilli();
        long passed = last.receipt().passed();
        long undelivered = last.outbox().earliest().orElse(Long.MAX_VALUE);
        if (since <= passed && since > undelivered) {
            throw new StreamException("its sinks have not accepted all earlier results yet; wait for them"
                    + (undelivered > Watermark.NO_TIME
                            ? ", or give " + Instant.ofEpochMilli(undelivered) + " or an earlier time"
                            : ""));
        }
        if (since > passed) {
            throw new StreamException(
                    passed == Watermark.NO_TIME
                            ? "it has no watermark yet; to start over, delete it"
                            : "its watermark has only reached " + Instant.ofEpochMilli(passed)
                                    + "; give that time, or an earlier one");
        }
        long settled = passed - last.layout().latenessMillis();
        if (since > settled) {
            throw new StreamException(
                    "its windows from " + Instant.ofEpochMilli(settled)
                            + " on are still within their allowed lateness, and would lose updates; give that time, or an earlier one");
        }
        Job job = compiler.apply(last.layout().shares());
        Receipt receipt =
                new Receipt(0, Receipt.Counts.NONE, last.receipt().sinks(), List.of(), since, Receipt.Phase.RUNNING);
        Checkpoint empty = fit.adapt(
                Checkpoint.empty(
                        Checkpoint.Life.begin(
                                series.stream(), since, last.life().folders()),
                        last.layout(),
                        receipt),
                job);
        Map<Integer, SourceUse> sources = empty.layout().sources(job);
        Offsets offsets = series.onWorker(new SourceRewind(sources, since - job.reachMillis()), now.offsets())
                .restarted(sources.keySet(), series.session().now().toEpochMilli());
        if (!acceptsDuplicates) {
            job.outputs().stream()
                    .filter(output -> output.sink() instanceof AppendingSink)
                    .forEach(output -> series.onWorker(RepeatedRows::requireEmpty, output));
        }
        return new RoundGraph(series, number, job)
                .first(new Recovery(empty, offsets, Optional.empty()), Cadence.PREPARING);
    }
}
