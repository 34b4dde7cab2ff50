package io.akkord.learn.internal.convert;

import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.table.internal.engine.Sql;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a model's category for a value whose spelling a reader has lost, because it took the column for booleans or numbers. The value
 * gets the category that it would get in a column of texts, or it is refused.
 */
final class Spellings {

    private static final Pattern GROUPED = Pattern.compile("[-+]?[1-9]\\d{0,2}([.,'\\h\\u2019]\\d{3})++");

    /** Doubles hold all whole numbers below it. */
    private static final double EXACT = 0x1p53;

    private final String column;
    private final boolean isKnown;
    private final List<String> missing = new ArrayList<>();
    private final Map<Boolean, List<String>> booleans = new HashMap<>();
    private final Map<BigDecimal, List<String>> numbers = new TreeMap<>();

    /** @param categories is empty if the model does not tell them */
    Spellings(String column, Optional<List<String>> categories) {
        this.column = column;
        this.isKnown = categories.isPresent();
        categories.orElse(List.of()).forEach(this::add);
    }

    private void add(String category) {
        Optional<Boolean> truth = TextValues.truth(category);
        if (TextValues.isMissing(category)) {
            missing.add(category);
        } else if (truth.isPresent()) {
            booleans.computeIfAbsent(truth.get(), first -> new ArrayList<>()).add(category);
        } else {
            String digits = GROUPED.matcher(category).matches() ? category.replaceAll("[^-\\d]", "") : category;
            Stream.of(category, digits)
                    .distinct()
                    .flatMap(text -> TextValues.number(text).stream())
                    .forEach(number -> numbers.computeIfAbsent(number, first -> new ArrayList<>())
                            .add(category));
        }
    }

    /** Says whether some of the categories, alone in a file, would not be read as texts. */
    boolean mayBeGuessed() {
        return !booleans.isEmpty() || !numbers.isEmpty();
    }

    /** A reader does not tell {@code TRUE} from {@code True}, or {@code NA} from an empty cell, so a column of texts must not either. */
    String ofText(String text) {
        List<String> same = TextValues.isMissing(text) && mayBeGuessed()
                ? missing
                : isBoolean(text) ? spellings(Boolean.parseBoolean(text)) : List.of();
        return same.size() == 1 ? same.getFirst() : text;
    }

    /** Returns the category of a boolean or a whole number that was cast to a text, which is empty for NULL. */
    String ofCast(String text) {
        if (text.isEmpty()) {
            return mayBeGuessed() ? only(text, missing) : text;
        }
        if (isBoolean(text)) {
            if (!isKnown) {
                throw lost(column, "is a BOOLEAN");
            }
            return only(text, spellings(Boolean.parseBoolean(text)));
        }
        List<String> same = numbers.getOrDefault(new BigDecimal(text), List.of());
        // Readers take neither 007 nor 7.0 for a whole number.
        boolean isCertain = same.contains(text)
                && same.stream().allMatch(other -> other.equals(text) || other.matches("-?0\\d+|.*\\.00?"));
        if (!same.isEmpty() && !isCertain) {
            throw doubtful(text, same);
        }
        return text;
    }

    /** Returns the category of a dataset's number, which may have been a boolean. */
    String ofNumber(double value) {
        if (Double.isNaN(value)) {
            return ofCast("");
        }
        String text = Target.nameOf(value);
        if (!isKnown || value != Math.rint(value) || Math.abs(value) >= EXACT) {
            throw lost(column, "has the number " + text);
        }
        List<String> same = new ArrayList<>(numbers.getOrDefault(new BigDecimal(ofCast(text)), List.of()));
        same.removeIf(other -> other.matches("-?0\\d+"));
        if (value == 0 || value == 1) {
            same.addAll(spellings(value == 1));
        }
        return only(text, same);
    }

    private static boolean isBoolean(String text) {
        return text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false");
    }

    /** Yes and no count only if there is no true or false. */
    private List<String> spellings(boolean truth) {
        List<String> all = booleans.getOrDefault(truth, List.of());
        List<String> plain = all.stream().filter(Spellings::isBoolean).toList();
        return plain.isEmpty() ? all : plain;
    }

    private String only(String text, List<String> same) {
        if (same.size() > 1) {
            throw doubtful(text.isEmpty() ? "NULL" : text, same);
        }
        return same.isEmpty() ? text : same.getFirst();
    }

    private LearnException doubtful(String value, List<String> same) {
        return lost(
                column,
                "has the value " + value + ", which may stand for "
                        + same.stream().map(Sql::text).collect(Collectors.joining(" or ")));
    }

    static LearnException lost(String column, String finding) {
        return new LearnException("the column " + Sql.name(column) + " " + finding
                + ", but the model expects a string, whose spelling matters; read it as a string, for"
                + " example with the option types = {"
                + Sql.text(column) + ": 'VARCHAR'}");
    }
}
