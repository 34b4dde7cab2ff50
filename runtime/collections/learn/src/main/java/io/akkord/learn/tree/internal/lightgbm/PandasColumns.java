package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.learn.data.LearnException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the features to which the lists of pandas categories belong. The text has the lists in the order of their columns, but without
 * names. They usually belong to the categorical features. However, an ordered category is a numeric feature, and a column of integers
 * may be categorical without a list. The values that each feature had in the training then decide.
 */
final class PandasColumns {

    private static final Pattern CATEGORICAL = Pattern.compile("\n\\[categorical_(?:feature|column): ([\\d,]+)]");
    private static final Pattern VALUES = Pattern.compile("\nfeature_infos=(.*)");
    private static final Pattern WHOLE_RANGE = Pattern.compile("\\[\\d{1,9}:(\\d{1,9})]");

    /** @param hasWords whether none of its categories could be given as a number */
    record Listed(int size, boolean hasWords) {}

    private final Set<String> categorical;
    private final List<String> values;

    PandasColumns(String text) {
        Matcher listed = CATEGORICAL.matcher(text);
        categorical = listed.find() ? Set.copyOf(List.of(listed.group(1).split(","))) : Set.of();
        Matcher found = VALUES.matcher(text);
        values = found.find() ? List.of(found.group(1).split(" ")) : List.of();
    }

    /** Returns the feature of each list, and refuses the text unless exactly one choice fits. */
    List<Integer> match(List<Listed> lists, int width) {
        List<List<Integer>> ways = ways(lists, width, false);
        if (ways.size() > 1) {
            ways = ways(lists, width, true);
        }
        if (ways.size() != 1) {
            throw new LearnException(
                    "the LightGBM text does not show to which features its " + lists.size()
                            + " lists of pandas categories belong; train it with exactly the columns of the type category as its categorical features, and give ordered categories as numbers");
        }
        refuseDoubt(lists, ways.getFirst());
        return ways.getFirst();
    }

    private List<List<Integer>> ways(List<Listed> lists, int width, boolean onlyLikely) {
        // For each number of lists, these are up to two ways to give them to the features so far.
        List<List<List<Integer>>> ways = new ArrayList<>(Collections.nCopies(lists.size() + 1, List.of()));
        ways.set(0, List.of(List.of()));
        for (int feature = 0; feature < Math.min(width, values.size()); feature++) {
            boolean isCategorical = categorical.contains(Integer.toString(feature));
            boolean needsList = isCategorical && lists.size() >= categorical.size();
            for (int given = lists.size(); given >= 0; given--) {
                List<List<Integer>> next = new ArrayList<>(needsList ? List.of() : ways.get(given));
                if (given > 0 && fits(lists.get(given - 1), values.get(feature), isCategorical, onlyLikely)) {
                    for (List<Integer> way : ways.get(given - 1)) {
                        next.add(Stream.concat(way.stream(), Stream.of(feature)).toList());
                    }
                }
                ways.set(given, next.subList(0, Math.min(2, next.size())));
            }
        }
        return ways.get(lists.size());
    }

    /** Categories that are numbers may also be the ordered ones of a numeric feature that has just their codes. */
    private void refuseDoubt(List<Listed> lists, List<Integer> features) {
        for (int i = 0; i < lists.size(); i++) {
            int from = i == 0 ? 0 : features.get(i - 1) + 1;
            int to = i + 1 == lists.size() ? values.size() : features.get(i + 1);
            int other = values.subList(from, to).indexOf("[0:" + (lists.get(i).size - 1) + "]");
            if (!lists.get(i).hasWords && other >= 0 && from + other != features.get(i)) {
                throw new LearnException(
                        "the LightGBM text has pandas categories that belong to feature " + features.get(i)
                                + ", counted from 0, or to feature " + (from + other)
                                + " if that was an ordered category;"
                                + " delete the line pandas_categorical from the file, and give all categories as their codes");
            }
        }
    }

    /** The likeliest numeric feature suffices for words, because a wrong choice is refused when their column is given as a number. */
    private static boolean fits(Listed list, String values, boolean isCategorical, boolean onlyLikely) {
        boolean needsAllCodes = onlyLikely && list.hasWords;
        if (values.equals("none")) {
            return isCategorical || !needsAllCodes;
        }
        if (isCategorical) {
            return Stream.of(values.split(":"))
                    .allMatch(code -> code.matches("-?\\d{1,9}") && Integer.parseInt(code) < list.size);
        }
        Matcher range = WHOLE_RANGE.matcher(values);
        int codes = range.matches() ? Integer.parseInt(range.group(1)) + 1 : Integer.MAX_VALUE;
        return needsAllCodes ? codes == list.size : codes <= list.size;
    }
}
