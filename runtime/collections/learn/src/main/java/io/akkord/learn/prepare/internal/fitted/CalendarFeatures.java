package io.akkord.learn.prepare.internal.fitted;

import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Replaces seconds since 1970, or since midnight, by the fields of the calendar and the clock.
 *
 * @param types of each feature, as in {@link Layout#times()}
 */
public record CalendarFeatures(Layout input, List<Feature> features, List<String> types, String zone)
        implements Transform {

    private enum Field {
        YEAR(ChronoField.YEAR, "DATE", "TIMESTAMP"),
        MONTH(ChronoField.MONTH_OF_YEAR, "DATE", "TIMESTAMP"),
        DAY(ChronoField.DAY_OF_MONTH, "DATE", "TIMESTAMP"),
        WEEKDAY(ChronoField.DAY_OF_WEEK, "DATE", "TIMESTAMP"),
        DAY_OF_YEAR(ChronoField.DAY_OF_YEAR, "DATE", "TIMESTAMP"),
        HOUR(ChronoField.HOUR_OF_DAY, "TIMESTAMP", "TIME"),
        MINUTE(ChronoField.MINUTE_OF_HOUR, "TIME"),
        TOTAL_SECONDS(ChronoField.INSTANT_SECONDS, "DATE", "TIMESTAMP", "TIME");

        private final ChronoField source;
        private final List<String> types;

        Field(ChronoField source, String... types) {
            this.source = source;
            this.types = List.of(types);
        }

        static List<Field> of(String type) {
            return Stream.of(values())
                    .filter(field -> field.types.contains(type))
                    .toList();
        }
    }

    public CalendarFeatures {
        features = List.copyOf(features);
        types = List.copyOf(types);
        if (features.size() != types.size()
                || features.stream().anyMatch(Feature::isText)
                || types.stream().map(Field::of).anyMatch(List::isEmpty)) {
            throw new LearnException("the features " + features + " cannot be dates or times of the types " + types);
        }
        try {
            zone = ZoneId.of(zone).getId();
        } catch (DateTimeException unknown) {
            throw new LearnException("there is no time zone \"" + zone + "\"; give one such as Europe/Berlin", unknown);
        }
    }

    /** For workers. */
    public static Transform of(Dataset data, List<Feature> features, List<String> types, String zone) {
        return new CalendarFeatures(data.layout(), features, types, zone);
    }

    @Override
    public Layout layout() {
        return new Replacement(input, features)
                .layout(IntStream.range(0, features.size())
                        .boxed()
                        .flatMap(i -> Field.of(types.get(i)).stream()
                                .map(field -> features.get(i).name() + "_"
                                        + field.name().toLowerCase(Locale.ROOT))));
    }

    @Override
    public Rows apply(Rows rows) {
        return applySparse(rows).dense();
    }

    @Override
    public Rows applySparse(Rows rows) {
        List<List<Field>> fields = types.stream().map(Field::of).toList();
        List<ZoneId> zones = types.stream()
                .map(type -> type.equals("TIMESTAMP") ? ZoneId.of(zone) : ZoneOffset.UTC)
                .toList();
        return new Replacement(input, features).widened(rows, added(), (row, first, out) -> {
            int column = first;
            for (int i = 0; i < features.size(); i++) {
                double seconds = rows.at(row, features.get(i).index());
                ZonedDateTime time =
                        Instant.ofEpochSecond((long) Math.floor(seconds)).atZone(zones.get(i));
                for (Field field : fields.get(i)) {
                    out.add(
                            column++,
                            Double.isNaN(seconds) || field == Field.TOTAL_SECONDS ? seconds : time.get(field.source));
                }
            }
        });
    }

    private int added() {
        return types.stream().map(Field::of).mapToInt(List::size).sum();
    }

    @Override
    public double storedPerRow(double given) {
        return given + added() - features.size();
    }

    public void write(ModelWriter out) {
        out.setting("columns", features.stream().map(Feature::name).toList());
        out.setting("types", types);
        out.setting("zone", zone);
    }

    public static CalendarFeatures read(ModelReader in) {
        return new CalendarFeatures(
                in.layout(),
                Stream.of(in.setting("columns", String[].class))
                        .map(name -> Feature.of(in.layout(), name))
                        .toList(),
                List.of(in.setting("types", String[].class)),
                in.setting("zone", String.class));
    }
}
