package io.akkord.cluster.console.page;

import io.akkord.api.internal.Redaction;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.console.run.Run;
import io.akkord.core.explain.FailureAnalysis;
import io.akkord.core.explain.GraphProfile;
import io.akkord.core.explain.Profiler;
import io.akkord.core.history.RunHistory;
import io.akkord.persistence.chain.Damage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** The pages of one graph in one file, with the answers to what they will ask. Its size is bounded, whatever that of the graph. */
public final class Report {

    private static final int MOST_STOPS = 100;

    /** As in {@code WhatIf.tsx}. */
    private static final List<Integer> FORECAST_WORKERS = List.of(1, 2, 4, 8, 16, 32);

    /** Each task that is explained costs a replay: so many tasks and events are replayed for them, at most. */
    private static final long REPLAYED = 2_000_000;

    private final Run run;
    private final RunHistory history;
    private final Json answers = Json.object();

    private Report(Run run) {
        this.run = run;
        this.history = run.history();
    }

    /** @param damage why there are not more events */
    public static String html(Run run, Optional<Damage> damage) {
        return Page.carrying(
                compressed(redacted(new Report(run).answers(damage)).toString()));
    }

    /** A file is passed on, so it shows less than the console. */
    public static Json redacted(Json content) {
        return content.mapTexts((field, text) ->
                field.equals("plan") ? Redaction.sqlConstants(text) : Redaction.sqlError(Redaction.credentials(text)));
    }

    private Json answers(Optional<Damage> damage) {
        List<Long> stops = stops();
        answers.put("run", Question.extent(run).put("stops", stops).put("damage", damage.map(Damage::message)));
        Stream.of(
                        Question.TASKS,
                        Question.TIMELINE,
                        Question.LOAD,
                        Question.PLAN,
                        Question.PROFILE,
                        Question.FAILURES,
                        Question.FORECAST)
                .forEach(each -> add(each, Query.NONE));
        FORECAST_WORKERS.forEach(workers -> add(Question.FORECAST, Query.NONE.with("workers", workers)));
        for (long stop : stops) {
            add(Question.MOMENT, Query.NONE.with("at", stop));
            add(Question.PHASES, Query.NONE.with("at", stop));
            add(Question.EVENTS, Query.NONE.with("page", (stop - 1) / Events.A_PAGE));
        }
        explained().forEach(task -> add(Question.TASK, Query.NONE.with("task", task)));
        return answers;
    }

    private void add(Question question, Query query) {
        answers.put(query.key(question.word()), question.answer(run, query));
    }

    /** Where the slider can stand: evenly from the first event to the last. */
    private List<Long> stops() {
        long span = history.lastEvent() - history.firstEvent();
        return LongStream.range(0, MOST_STOPS)
                .map(stop -> history.firstEvent() + span * stop / (MOST_STOPS - 1))
                .distinct()
                .boxed()
                .toList();
    }

    /** By the names by which pages link to them; those that failed and those of the critical path first. */
    private Stream<String> explained() {
        long last = history.lastEvent();
        int tasks = history.graph().taskCount();
        Stream<String> failed = run.replay(last, new FailureAnalysis()).report(run.id()).causes().stream()
                .limit(Analyses.CAUSES_A_PAGE)
                .flatMap(cause -> cause.keys().stream());
        Stream<String> critical = run.replay(last, new Profiler()).profile(run.id()).criticalPath().longest().stream()
                .map(GraphProfile.Step::key);
        Stream<String> others =
                IntStream.range(0, Math.min(tasks, HistoryViews.MOST_TASKS)).mapToObj(Integer::toString);
        return Stream.concat(Stream.concat(failed, critical), others)
                .distinct()
                .limit(Math.max(2, REPLAYED / (tasks + last - history.firstEvent() + 1)));
    }

    private static byte[] compressed(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
