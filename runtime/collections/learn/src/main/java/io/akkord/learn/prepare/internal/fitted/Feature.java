package io.akkord.learn.prepare.internal.fitted;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One of the numbers or texts of a layout.
 *
 * @param index among those of its kind
 */
public record Feature(String name, boolean isText, int index) {

    private static final int MOST_SHOWN = 30;

    public static Feature of(Layout layout, String name) {
        int text = layout.texts().indexOf(name);
        int index = text >= 0 ? text : layout.numbers().indexOf(name);
        if (index < 0) {
            List<String> all = Stream.concat(layout.texts().stream(), layout.numbers().stream())
                    .toList();
            throw new LearnException("there is no feature \"" + name + "\"; there are "
                    + all.subList(0, Math.min(MOST_SHOWN, all.size())) + (all.size() > MOST_SHOWN ? " and more" : ""));
        }
        return new Feature(name, text >= 0, index);
    }

    public static Feature ofText(Layout layout, String name) {
        Feature feature = of(layout, name);
        if (!feature.isText) {
            throw new LearnException("\"" + name
                    + "\" is a number, and has no words; choose one of the string features " + layout.texts());
        }
        return feature;
    }

    /** Its value as a text: empty if it is missing, and a whole number without a point. */
    public String in(Rows rows, int row) {
        if (isText) {
            // An accent may be saved as part of its letter, or after it.
            return Normalizer.normalize(rows.texts().get(index).get(row), Normalizer.Form.NFC);
        }
        double value = rows.at(row, index);
        return Double.isNaN(value) ? "" : Target.nameOf(value);
    }

    /** Returns for each row the index of its value among sorted categories, or a negative number. */
    int[] codesIn(Rows rows, List<String> categories) {
        Map<Object, Integer> known = new HashMap<>();
        Map<String, String> aliases = null;
        int[] codes = new int[rows.count()];
        for (int row = 0; row < codes.length; row++) {
            Object value = rawIn(rows, row);
            Integer code = known.get(value);
            if (code == null) {
                String name = in(rows, row);
                code = Collections.binarySearch(categories, name);
                if (code < 0) {
                    aliases = aliases == null ? aliasesOf(categories) : aliases;
                    code = Collections.binarySearch(categories, aliases.getOrDefault(name, name));
                }
                known.put(value, code);
            }
            codes[row] = code;
        }
        return codes;
    }

    private Map<String, String> aliasesOf(List<String> categories) {
        return isText ? CategoryAliases.ofTexts(categories) : CategoryAliases.ofNumbers(categories);
    }

    /** Returns each of its values at least once. */
    List<String> valuesIn(Rows rows) {
        Set<Object> seen = new HashSet<>();
        List<String> values = new ArrayList<>();
        for (int row = 0; row < rows.count(); row++) {
            if (seen.add(rawIn(rows, row))) {
                values.add(in(rows, row));
            }
        }
        return values;
    }

    private Object rawIn(Rows rows, int row) {
        return isText ? rows.texts().get(index).get(row) : rows.at(row, index);
    }

    /** Says for each number whether it is among the named ones. If no names are given, all are. */
    public static boolean[] choose(Layout layout, Optional<List<String>> names) {
        boolean[] chosen = new boolean[layout.width()];
        Arrays.fill(chosen, names.isEmpty());
        for (String name : names.orElse(List.of())) {
            Feature feature = of(layout, name);
            if (feature.isText) {
                throw new LearnException(
                        "\"" + name + "\" is a string, and this step accepts only numbers; leave it out");
            }
            chosen[feature.index] = true;
        }
        return chosen;
    }
}
