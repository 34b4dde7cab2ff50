package io.akkord.table.internal.source.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.akkord.table.internal.source.cell.CellFormat;
import io.akkord.table.internal.source.cell.CellType;
import io.akkord.table.internal.source.cell.ColumnGuess;
import io.akkord.table.internal.source.cell.FormatChoice;
import io.akkord.table.internal.source.cell.Typing;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.DriftedTypes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the shape of the values at one place of the rows. Where they have none in common, they stay text or JSON. */
final class ShapeGuess {
    private enum Seen {
        NOTHING,
        BOOLEANS,
        NUMBERS,
        STRINGS,
        SCALARS,
        OBJECTS,
        ARRAYS,
        ANYTHING
    }

    /** @param places how many more nested places may get a guess, which bounds the memory of all */
    record Context(Typing typing, ShapeOptions options, AtomicInteger places) {}

    private final Context context;
    private final boolean isColumn;
    private final int depth;
    private final Map<String, ShapeGuess> parts = new LinkedHashMap<>();
    private Seen seen;
    private ColumnGuess scalars;
    private boolean isGiven;
    private boolean hasNumbers;
    private boolean hasOnlyNotFinite = true;
    private String mixedAt = "";

    ShapeGuess(Context context, boolean isColumn, int depth) {
        this.isColumn = isColumn;
        this.context = context;
        this.depth = depth;
        this.seen = depth >= context.options.maxDepth() ? Seen.ANYTHING : Seen.NOTHING;
        this.scalars = context.typing.among(List.of());
    }

    void setType(CellType type) {
        isGiven = true;
        seen = type.name().equals("JSON") ? Seen.ANYTHING : Seen.SCALARS;
        scalars = context.typing.given(type);
    }

    /** Takes the value at which the parser is. */
    void add(JsonParser parser, Supplier<String> place) throws IOException {
        if (parser.hasToken(JsonToken.VALUE_NULL)) {
            return;
        }
        if (!isGiven) {
            boolean isNotFinite = (seen == Seen.NOTHING || seen == Seen.NUMBERS)
                    && parser.hasToken(JsonToken.VALUE_STRING)
                    && ValueReader.NOT_FINITE.contains(parser.getText());
            if (seen == Seen.NUMBERS && hasOnlyNotFinite && !isNotFinite && parser.hasToken(JsonToken.VALUE_STRING)) {
                // They were words among other words.
                seen = Seen.STRINGS;
                scalars = context.typing.among(List.of());
            }
            hasOnlyNotFinite &= isNotFinite;
            hasNumbers |= parser.currentToken().isNumeric();
            see(isNotFinite ? Seen.NUMBERS : kindOf(parser.currentToken()), place);
        }
        if (parser.currentToken().isScalarValue()) {
            byte[] text = parser.getText().getBytes(StandardCharsets.UTF_8);
            scalars.add(text, 0, text.length, place);
            return;
        }
        for (JsonToken next = parser.nextToken(); !next.isStructEnd(); next = parser.nextToken()) {
            if (next != JsonToken.FIELD_NAME) {
                addPart(seen == Seen.OBJECTS ? parser.currentName() : "element", parser, place);
            }
        }
    }

    /** Whether this place or one inside it has had only nulls. */
    boolean hasEmptyPlace() {
        return seen == Seen.NOTHING || parts.values().stream().anyMatch(ShapeGuess::hasEmptyPlace);
    }

    /** Whether all values are strings, and get another type by a guess. */
    boolean convertsStrings() {
        return (seen == Seen.STRINGS && !scalars.isText()) || (seen == Seen.NUMBERS && hasOnlyNotFinite);
    }

    ColumnGuess scalars() {
        return scalars;
    }

    /**
     * Describes the places at and inside this one that have values of several kinds.
     *
     * @param path the column, and the fields that lead from it to this place
     */
    Stream<String> mixtures(List<String> path) {
        if (!mixedAt.isEmpty()) {
            return Stream.of(DriftedTypes.subject(path) + "text, as it has values of several kinds (" + mixedAt + ")"
                    + (seen == Seen.SCALARS && hasNumbers ? DriftedTypes.NUMBERS_AS_TEXT : "")
                    + "; to override, set types");
        }
        return parts.entrySet().stream()
                .flatMap(part -> part.getValue()
                        .mixtures(
                                seen == Seen.ARRAYS
                                        ? path
                                        : Stream.concat(path.stream(), Stream.of(part.getKey()))
                                                .toList()));
    }

    Shape shape(String name, FormatChoice choice) {
        List<Shape> shapes = parts.entrySet().stream()
                .map(part -> part.getValue().shape(part.getKey(), choice))
                .toList();
        Shape any = new Shape(name, Shape.Kind.ANY, CellFormat.TEXT, List.of());
        return switch (seen) {
            case NOTHING -> new Shape(name, Shape.Kind.SCALAR, CellFormat.UNSAMPLED, List.of());
            case ANYTHING -> any;
            case OBJECTS -> canBeStruct() ? new Shape(name, Shape.Kind.OBJECT, CellFormat.TEXT, shapes) : any;
            case ARRAYS -> new Shape(name, Shape.Kind.ARRAY, CellFormat.TEXT, shapes.isEmpty() ? List.of(any) : shapes);
            default -> new Shape(name, Shape.Kind.SCALAR, choice.choose(name, scalars), List.of());
        };
    }

    private boolean canBeStruct() {
        return !parts.isEmpty()
                && parts.keySet().stream()
                                .filter(key -> key.matches("\\P{Cc}+"))
                                .map(ColumnNames::key)
                                .distinct()
                                .count()
                        == parts.size();
    }

    private void addPart(String name, JsonParser parser, Supplier<String> place) throws IOException {
        if ((seen == Seen.OBJECTS || seen == Seen.ARRAYS) && !parts.containsKey(name)) {
            if ((seen == Seen.ARRAYS || parts.size() < context.options.maxFields())
                    && context.places.getAndDecrement() > 0) {
                parts.put(name, new ShapeGuess(context, false, depth + 1));
            } else {
                seen = Seen.ANYTHING;
                parts.clear();
            }
        }
        ShapeGuess part = parts.get(name);
        if (part == null) {
            parser.skipChildren();
        } else {
            part.add(parser, place);
        }
    }

    private void see(Seen kind, Supplier<String> place) {
        Seen mixed =
                seen.compareTo(Seen.SCALARS) <= 0 && kind.compareTo(Seen.SCALARS) <= 0 ? Seen.SCALARS : Seen.ANYTHING;
        if (seen == kind || seen == mixed) {
            return;
        }
        mixedAt = seen == Seen.NOTHING ? "" : place.get();
        seen = seen == Seen.NOTHING ? kind : mixed;
        parts.clear();
        scalars = context.typing.among(
                switch (seen) {
                    case BOOLEANS -> Typing.BOOLEANS;
                    case NUMBERS -> Typing.NUMBERS;
                    case STRINGS -> isColumn ? Typing.DATES : List.of();
                    default -> List.of();
                });
    }

    private static Seen kindOf(JsonToken token) {
        return switch (token) {
            case START_OBJECT -> Seen.OBJECTS;
            case START_ARRAY -> Seen.ARRAYS;
            case VALUE_STRING -> Seen.STRINGS;
            case VALUE_TRUE, VALUE_FALSE -> Seen.BOOLEANS;
            default -> Seen.NUMBERS;
        };
    }
}
