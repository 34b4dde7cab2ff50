package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.learn.data.LearnException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One tree in LightGBM's text: lines of {@code key=value}. */
final class TreeText {

    private final Map<String, String> lines;

    private TreeText(Map<String, String> lines) {
        this.lines = lines;
    }

    static String write(Tree tree) {
        int[] decisions = IntStream.range(0, tree.splits())
                .map(split -> tree.decisions()[split])
                .toArray();
        return "num_leaves=" + tree.values().length + "\nnum_cat="
                + tree.categories().map(List::size).orElse(0) + "\n"
                + line("split_feature", tree.features())
                + line("split_gain", tree.gains())
                + line("threshold", tree.thresholds())
                + line("decision_type", decisions)
                + line("left_child", tree.left())
                + line("right_child", tree.right())
                + line("leaf_value", tree.values())
                + line("leaf_count", tree.rows())
                + line(
                        "internal_count",
                        IntStream.range(0, tree.splits()).map(tree.rowsBelow()).toArray())
                + tree.categories().map(TreeText::categoryLines).orElse("")
                + "is_linear=0\nshrinkage=1\n";
    }

    private static String categoryLines(List<int[]> sets) {
        int[] boundaries = new int[sets.size() + 1];
        for (int set = 0; set < sets.size(); set++) {
            boundaries[set + 1] = boundaries[set] + sets.get(set).length;
        }
        return line("cat_boundaries", boundaries)
                + sets.stream()
                        .flatMapToInt(IntStream::of)
                        .mapToObj(Integer::toUnsignedString)
                        .collect(Collectors.joining(" ", "cat_threshold=", "\n"));
    }

    private static String line(String key, int[] values) {
        return IntStream.of(values).mapToObj(Integer::toString).collect(Collectors.joining(" ", key + "=", "\n"));
    }

    private static String line(String key, double[] values) {
        return DoubleStream.of(values)
                .mapToObj(value -> Double.toString(value).replace("Infinity", "inf"))
                .collect(Collectors.joining(" ", key + "=", "\n"));
    }

    static Map<String, String> lines(String block) {
        return block.lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(
                        line -> line[0], line -> line.length == 1 ? "" : line[1], (first, second) -> second));
    }

    /** @throws IllegalArgumentException if it is no tree over so many numbers */
    static Tree read(String block, int width) {
        return new TreeText(lines(block)).tree(width);
    }

    private Tree tree(int width) {
        if ("1".equals(lines.get("is_linear"))) {
            throw new LearnException(
                    "the LightGBM model has linear leaves, which are not supported; train it without linear_tree");
        }
        int leaves = whole("num_leaves", 1)[0];
        double[] values = numbers("leaf_value", leaves);
        require(leaves > 0 && DoubleStream.of(values).allMatch(Double::isFinite), "has no finite leaf_value");
        if (leaves == 1) {
            return Tree.leaf(values[0], lines.getOrDefault("leaf_count", "").isEmpty() ? 0 : whole("leaf_count", 1)[0]);
        }
        int splits = leaves - 1;
        int[] features = whole("split_feature", splits);
        require(
                IntStream.of(features).allMatch(column -> 0 <= column && column < width),
                "splits by a feature that the rows lack");
        Tree tree = new Tree(
                features,
                numbers("threshold", splits),
                decisions(splits),
                whole("left_child", splits),
                whole("right_child", splits),
                numbers("split_gain", splits),
                values,
                whole("leaf_count", leaves),
                categories(),
                Optional.empty());
        int sets = tree.categories().map(List::size).orElse(0);
        for (int split = 0; split < splits; split++) {
            double set = tree.thresholds()[split];
            require(
                    (tree.decisions()[split] & Tree.CATEGORICAL) == 0 || (0 <= set && set < sets),
                    "has a categorical split without its categories");
        }
        requireOneParentEach(tree);
        return tree;
    }

    private Optional<List<int[]>> categories() {
        int count = lines.containsKey("num_cat") ? whole("num_cat", 1)[0] : 0;
        if (count <= 0) {
            return Optional.empty();
        }
        int[] boundaries = whole("cat_boundaries", count + 1);
        int[] bits = words("cat_threshold", boundaries[count])
                .mapToInt(Integer::parseUnsignedInt)
                .toArray();
        require(
                IntStream.range(0, count)
                        .allMatch(set -> 0 <= boundaries[set] && boundaries[set] <= boundaries[set + 1]),
                "has cat_boundaries that do not ascend");
        return Optional.of(IntStream.range(0, count)
                .mapToObj(set -> Arrays.copyOfRange(bits, boundaries[set], boundaries[set + 1]))
                .toList());
    }

    private byte[] decisions(int splits) {
        int[] read = whole("decision_type", splits);
        byte[] decisions = new byte[splits];
        for (int split = 0; split < splits; split++) {
            int decision = read[split];
            require(
                    0 <= decision && decision < (Tree.KNOWS_MISSING | Tree.ZERO_IS_MISSING),
                    "has the decision_type " + decision);
            decisions[split] = (byte) decision;
        }
        return decisions;
    }

    private static void requireOneParentEach(Tree tree) {
        int leaves = tree.values().length;
        BitSet seen = new BitSet();
        for (int split = 0; split < tree.splits(); split++) {
            for (int child : new int[] {tree.left()[split], tree.right()[split]}) {
                boolean exists = child < 0 ? ~child < leaves : split < child && child < tree.splits();
                require(exists && !seen.get(child + leaves), "has children that do not form a tree");
                seen.set(child + leaves);
            }
        }
    }

    private int[] whole(String key, int count) {
        return words(key, count).mapToInt(Integer::parseInt).toArray();
    }

    private double[] numbers(String key, int count) {
        double[] numbers = words(key, count)
                .mapToDouble(word -> Double.parseDouble(word.replace("inf", "Infinity")))
                .toArray();
        require(DoubleStream.of(numbers).noneMatch(Double::isNaN), "has NaN as " + key);
        return numbers;
    }

    private Stream<String> words(String key, int count) {
        String line = lines.getOrDefault(key, "");
        String[] words = line.isEmpty() ? new String[0] : line.split(" ");
        require(words.length == count, "has " + words.length + " of " + key + " in place of " + count);
        return Stream.of(words);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException("a tree " + otherwise);
        }
    }
}
