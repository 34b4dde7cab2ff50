package io.akkord.table.internal.source.json;

import com.fasterxml.jackson.core.JsonParser;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.cell.ColumnGuess;
import io.akkord.table.internal.source.cell.FormatChoice;
import io.akkord.table.internal.source.cell.Typing;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.text.BadRow;
import io.akkord.table.internal.source.text.Sampler;
import io.akkord.table.internal.source.text.SkipListener;
import io.akkord.table.internal.source.text.TextFile;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Makes a column of each field that a sampled row has, or whose type is given. */
final class JsonSampler implements Sampler {
    private final Typing typing;

    private final JsonSettings settings;
    private final Map<String, Shape> nested = new HashMap<>();
    private final Set<String> onceEmpty = new HashSet<>();
    private final ShapeGuess.Context context;
    private final Map<String, ShapeGuess> fields = new LinkedHashMap<>();

    JsonSampler(Typing typing, int maxRowBytes, GivenOptions options) {
        this.typing = typing;

        this.settings = JsonSettings.of(options, maxRowBytes);
        this.context = new ShapeGuess.Context(typing, ShapeOptions.of(options), new AtomicInteger(ColumnNames.LIMIT));
        for (Shape column : context.options().columns()) {
            ShapeGuess guess = newGuess(column.name());
            guess.setType(column.format().type());
            fields.put(column.name(), guess);
            if (!column.parts().isEmpty()) {
                nested.put(column.name(), column);
            }
        }
        if (!settings.records().orElse(true) && !Set.of(JsonRows.VALUE).containsAll(fields.keySet())) {
            throw GivenOptions.wrong(
                    "columns", String.join(", ", fields.keySet()), "the one column json where records is false");
        }
    }

    @Override
    public Extent sample(TextFile file, Extent limit) throws IOException {
        return read(file, limit, name -> context.options().columns().isEmpty() || fields.containsKey(name));
    }

    @Override
    public boolean hasEmptyColumns() {
        return !namesOf(ShapeGuess::hasEmptyPlace).isEmpty();
    }

    @Override
    public void sampleEmptyColumns(TextFile file, Extent limit) throws IOException {
        onceEmpty.addAll(namesOf(ShapeGuess::hasEmptyPlace));
        read(file, limit, onceEmpty::contains);
    }

    private List<String> namesOf(Predicate<ShapeGuess> test) {
        return fields.entrySet().stream()
                .filter(field -> test.test(field.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private Extent read(TextFile file, Extent limit, Predicate<String> wanted) throws IOException {
        JsonRows rows = new JsonRows(settings, SkipListener.NONE);
        rows.read(file, 0, file.stored().size(), new JsonRows.Visitor() {
            @Override
            public void field(String name, JsonParser value) throws IOException {
                if (!wanted.test(name)) {
                    value.skipChildren();
                    return;
                }
                fields.computeIfAbsent(name, JsonSampler.this::newGuess).add(value, () -> file.place(rows.count() + 1));
                if (fields.size() > ColumnNames.LIMIT) {
                    throw new BadRow(BadRow.Kind.FATAL, rows.count() + 1, "its fields make " + ColumnNames.TOO_MANY);
                }
            }

            @Override
            public boolean endRow() {
                return limit.isBeyond(rows.serial(), rows.bytes());
            }

            @Override
            public boolean canUndo() {
                return false;
            }
        });
        return new Extent(rows.serial(), rows.bytes());
    }

    @Override
    public Guess guess(String label, long rows, boolean isComplete) throws IOException, SQLException {
        for (Column given : typing.types()) {
            if (fields.keySet().stream().noneMatch(given.name()::equalsIgnoreCase)) {
                fields.put(given.name(), newGuess(given.name()));
            }
        }
        List<ColumnGuess> scalars =
                fields.values().stream().map(ShapeGuess::scalars).toList();
        FormatChoice choice = new FormatChoice(typing, scalars, true);
        List<Shape> shapes = fields.entrySet().stream()
                .map(field ->
                        nested.getOrDefault(field.getKey(), field.getValue().shape(field.getKey(), choice)))
                .toList();
        List<String> guesses = new ArrayList<>(choice.guesses());
        fields.forEach((name, field) -> field.mixtures(List.of(name)).forEach(guesses::add));
        List<String> converted = namesOf(ShapeGuess::convertsStrings);
        if (!converted.isEmpty()) {
            guesses.add("the strings of " + ColumnNames.shown(converted)
                    + " are read as dates, times or numbers; to override, set types");
        }
        boolean allowsOtherFields = isComplete || !context.options().columns().isEmpty();
        if (!allowsOtherFields) {
            guesses.add("the columns are the fields of the sampled rows; to override, set sample_size = -1");
        }
        return new Guess(
                new JsonFormat(settings, shapes, allowsOtherFields),
                new TableFacts(
                        label,
                        columns(shapes),
                        rows,
                        scalars.stream().map(column -> column.statistics(rows)).toList(),
                        false,
                        guesses));
    }

    private ShapeGuess newGuess(String name) {
        ShapeGuess guess = new ShapeGuess(context, true, settings.records().orElse(true) ? 1 : 0);
        typing.givenType(name).ifPresent(guess::setType);
        return guess;
    }

    /** Only DuckDB knows which names of fields it writes in quotes. */
    private static List<Column> columns(List<Shape> shapes) throws IOException, SQLException {
        List<String> names = ColumnNames.unique(
                shapes.stream().map(shape -> shape.name().replace("\0", "")).toList());
        List<Column> columns = IntStream.range(0, names.size())
                .mapToObj(i -> new Column(names.get(i), shapes.get(i).type()))
                .toList();
        if (shapes.stream().allMatch(shape -> shape.parts().isEmpty())) {
            return columns;
        }
        try (Workspace workspace = Workspace.open()) {
            return workspace.describe(Sql.empty(columns));
        }
    }
}
