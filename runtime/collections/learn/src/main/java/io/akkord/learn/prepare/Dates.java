package io.akkord.learn.prepare;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Transform;
import io.akkord.learn.prepare.internal.fitted.CalendarFeatures;
import io.akkord.learn.prepare.internal.fitted.Feature;
import io.akkord.learn.prepare.internal.fitted.Filling;
import io.akkord.learn.prepare.internal.fitted.Indicators;
import io.akkord.learn.prepare.internal.fitted.WordCounts;
import io.akkord.learn.prepare.internal.fitted.WordWeights;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;

/**
 * Expands temporal columns into calendar features. Create this step with {@link Prepare#dates}.
 *
 * <p>A date column {@code ordered} becomes {@code ordered_year} and features with the suffixes {@code _month},
 * {@code _day}, {@code _weekday} (1 is Monday), {@code _day_of_year} and {@code _total_seconds}. A timestamp also
 * produces {@code _hour}. A time produces {@code _hour}, {@code _minute} and {@code _total_seconds}. A missing input
 * makes all derived features missing.
 *
 * @param columns the columns to expand
 * @param zone the ID of the time zone in which timestamps are expanded
 */
public record Dates(List<String> columns, String zone) implements Preparation {

    /** Creates a step, requiring one or more distinct columns. */
    public Dates {
        columns = List.copyOf(columns);
        if (columns.isEmpty() || Set.copyOf(columns).size() < columns.size()) {
            throw new LearnException("the columns of dates are " + columns + "; name one or more, each once");
        }
    }

    /**
     * Returns a copy that expands timestamps in the given time zone instead of UTC. Timestamps without a zone are
     * interpreted as UTC. Dates and times are never shifted.
     */
    public Dates withZone(ZoneId value) {
        return new Dates(columns, value.getId());
    }

    @Override
    public Task<Transform> fit(Dataset data) {
        Layout layout = data.layout();
        List<Feature> features =
                columns.stream().map(name -> Feature.of(layout, name)).toList();
        if (!data.transforms().stream().allMatch(Dates::keepsNumbers)) {
            throw new LearnException(
                    "an earlier step may have changed the values of " + columns + "; put Prepare.dates first");
        }
        List<String> types = columns.stream()
                .map(name -> data.stored()
                        .timeType(name)
                        .orElseThrow(() -> new LearnException("\"" + name
                                + "\" is not a column of dates, timestamps or times; cast it to one in the table")))
                .toList();
        return Task.combine(
                CalendarFeatures::of,
                Task.literal(data),
                Task.literal(features),
                Task.literal(types),
                Task.literal(zone));
    }

    private static boolean keepsNumbers(Transform step) {
        return step instanceof CalendarFeatures
                || step instanceof Indicators
                || step instanceof WordCounts
                || step instanceof WordWeights
                || step instanceof Filling;
    }
}
