package io.akkord.stream.internal.source;

import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.DataLoss;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.points.ConnectorPoints;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks one source what is new. It is used once, by one thread. */
public final class SourceSurvey implements Source.Survey {

    /**
     * What is the same for all sources of a batch.
     *
     * @param isFirst see {@link Offsets#awaitsFirstSurvey}
     */
    public record Request(
            long nowMillis,
            long idleMillis,
            boolean isFinal,
            boolean acceptsLosses,
            boolean isFirst,
            boolean refusesRepeatedFiles) {}

    private final SourceUse use;
    private final Source source;
    private final SourceState known;
    private final Request request;
    private final Map<String, Range> last;
    private final Map<String, Slice.Activity> activities = new HashMap<>();
    private final Set<String> losses = new LinkedHashSet<>();

    public SourceSurvey(SourceUse use, SourceState known, Request request) {
        this.use = use;
        this.source = use.source();
        this.known = known;
        this.request = request;
        this.last = known.lastRanges();
    }

    /** Whether a survey finds what has gathered while the stream was not looking, as after a start or an outage. */
    public static boolean isFirst(Source.Survey survey) {
        return survey.last().isEmpty()
                || (survey instanceof SourceSurvey own && (own.request.isFirst() || own.known.isAway()));
    }

    /**
     * Reports a new file that has the content of an earlier one. Two files that both exist are two inputs, as for a bag.
     *
     * @param isGone whether the earlier one no longer exists, so that the stream would have more records than its source
     */
    public static void copies(Source.Survey survey, String file, String original, boolean isGone) {
        String finding = file + " seems to be a renamed or copied " + original
                + ", so its records may be duplicates. Keep such" + " files outside the stream's selection";
        if (isGone) {
            repeats(survey, finding);
        } else {
            StreamLog.warn(finding + ".");
        }
    }

    /** Throws unless the stream may read a file whose records it may have had before. */
    public static void repeats(Source.Survey survey, String finding) {
        if (survey instanceof SourceSurvey own && own.request.refusesRepeatedFiles()) {
            throw new StreamException(
                    finding + ". To read all such files, use StreamOptions.acceptingRepeatedFiles(). To read"
                            + " the present ones, run: akkord stream resume NAME --accept-data-loss");
        }
        StreamLog.warn(finding + ". It is read as new input.");
    }

    SourceUse use() {
        return use;
    }

    /** @param ranks gives the rank of each new split */
    public SourcePlan plan(AtomicInteger ranks, long floor) throws IOException {
        List<Range> ranges = ConnectorPoints.survey(source, () -> source.survey(this));
        if (vanished(ranges).anyMatch(split -> split.lag() > 0)) {
            // A split may be missed at the moment at which it is renamed, but not twice.
            activities.clear();
            ranges = ConnectorPoints.survey(source, () -> source.survey(this));
        }
        List<Range> gone = vanished(ranges).map(split -> split.last().range()).toList();
        gone.stream()
                .filter(range -> range.to() < range.end())
                .forEach(range -> lost(source.describe(range) + " is gone, and was read only to offset " + range.to()
                        + " of " + range.end() + "; put it back, and resume the stream"));
        List<Slice> slices = new ArrayList<>();
        for (Range range : ranges) {
            SplitState split = known.splits().get(range.split());
            Slice.Activity activity = activities.getOrDefault(range.split(), Slice.Activity.UNKNOWN);
            if (split == null) {
                slices.add(new Slice(range, SplitHistory.NONE, ranks.getAndIncrement(), activity, Long.MIN_VALUE));
            } else if (split.isMissing()
                    || activity != split.last().activity()
                    || isNews(range, split.last().range())) {
                slices.add(new Slice(
                        range,
                        split.last().past(),
                        split.last().rank(),
                        activity,
                        split.last().firstNew()));
            }
        }
        return new SourcePlan(slices, gone.stream().map(Range::split).toList(), List.copyOf(losses), "", floor);
    }

    private Stream<SplitState> vanished(List<Range> ranges) {
        Set<String> present = ranges.stream().map(Range::split).collect(Collectors.toSet());
        return known.splits().values().stream()
                .filter(split -> !split.isMissing()
                        && !present.contains(split.last().range().split()));
    }

    private static boolean isNews(Range range, Range last) {
        return !range.equals(new Range(last.split(), last.to(), last.to(), last.end(), last.memo()));
    }

    @Override
    public Map<String, Range> last() {
        return last;
    }

    @Override
    public boolean isMissing(String split) {
        SplitState state = known.splits().get(split);
        return state != null && state.isMissing();
    }

    @Override
    public boolean isFinal() {
        return request.isFinal();
    }

    @Override
    public Instant now() {
        return Instant.ofEpochMilli(request.nowMillis());
    }

    @Override
    public Duration idleness() {
        return Duration.ofMillis(request.idleMillis());
    }

    @Override
    public void blocked(String split) {
        activities.put(split, Slice.Activity.BLOCKED);
    }

    @Override
    public void idle(String split) {
        activities.putIfAbsent(split, Slice.Activity.IDLE);
    }

    @Override
    public void lost(String description) {
        if (!request.acceptsLosses()) {
            throw DataLoss.refused(description);
        }
        losses.add(description);
    }
}
