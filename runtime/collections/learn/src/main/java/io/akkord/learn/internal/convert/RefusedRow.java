package io.akkord.learn.internal.convert;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.RowRefusals;
import io.akkord.learn.model.ModelFunction;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the row that a model has refused for a missing or infinite value, and shows its first values in the error. */
public final class RefusedRow {

    static final int SHOWN_COLUMNS = 6;

    private static final int SHOWN_CHARACTERS = 40;

    private RefusedRow() {}

    /** Returns the first row that is refused in this way, if the refusal is about one row. */
    public static OptionalInt find(LearnException refusal, ModelFunction function, Rows rows) {
        String message = String.valueOf(refusal.getMessage());
        if (!RowRefusals.isAboutOneRow(refusal)) {
            return OptionalInt.empty();
        }
        int from = 0;
        int to = rows.count();
        while (to - from > 1) {
            int middle = (from + to) >>> 1;
            if (refuses(function, rows.pick(IntStream.range(from, middle).toArray()), message)) {
                to = middle;
            } else {
                from = middle;
            }
        }
        return refuses(function, rows.pick(new int[] {from}), message) ? OptionalInt.of(from) : OptionalInt.empty();
    }

    private static boolean refuses(ModelFunction function, Rows rows, String message) {
        try {
            return function.apply(rows).count() != rows.count();
        } catch (LearnException refusal) {
            return message.equals(refusal.getMessage());
        }
    }

    /** Returns the refusal with the first values of a row. */
    public static LearnException showing(LearnException refusal, Layout layout, Rows rows, int row) {
        List<String> names = FeatureMatch.features(layout);
        String values = IntStream.range(0, Math.min(SHOWN_COLUMNS, names.size()))
                .mapToObj(i -> names.get(i) + "=" + value(rows, row, i))
                .collect(Collectors.joining(", "));
        LearnException shown = new LearnException(refusal.getMessage() + "; the row has " + values);
        shown.setStackTrace(refusal.getStackTrace());
        return shown;
    }

    private static String value(Rows rows, int row, int feature) {
        if (feature < rows.width()) {
            double number = rows.at(row, feature);
            return Double.isFinite(number) ? Target.nameOf(number) : Double.toString(number);
        }
        String text = rows.texts().get(feature - rows.width()).get(row);
        return text.length() > SHOWN_CHARACTERS
                ? text.substring(0, SHOWN_CHARACTERS) + "..."
                : text.isEmpty() ? "NULL" : text;
    }
}
