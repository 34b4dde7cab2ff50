package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** LightGBM's text of a model. The trees of a forest give shares of classes, so its text has no objective that would change them. */
public record ModelText(Layout layout, Target target, boolean isForest, Objective objective) {

    /** This line of the header is for people and for Akkord. LightGBM ignores it. */
    private static final String LACKS = "lacks_preparation";

    private static final String TREE = "\nTree=";
    private static final String END = "\nend of trees";
    private static final List<String> DECISIVE =
            List.of("num_class", "num_tree_per_iteration", "max_feature_idx", "objective", "average_output");

    /** Reads the header of a text that has no folder. It does not name classes, so they are called 0, 1 and so on. */
    public static ModelText ofHeader(String text) {
        if (!text.contains(TREE)) {
            throw damaged(new IllegalArgumentException("it is truncated, or has no trees"));
        }
        Map<String, String> header = TreeText.lines(text.substring(0, text.indexOf(TREE)));
        if (header.containsKey(LACKS)) {
            throw new LearnException("the LightGBM text lacks these steps of its model: " + header.get(LACKS)
                    + "; load the directory that it was saved to");
        }
        if (header.getOrDefault("objective", "").isEmpty()) {
            throw new LearnException(
                    "the LightGBM text has no objective, so the meaning of its scores is not known; if it"
                            + " is of a forest, load the directory that it was saved to, and otherwise train it with"
                            + " one of LightGBM's own objectives");
        }
        Objective objective = new Objective(header.getOrDefault("objective", ""));
        List<String> names = List.of(header.getOrDefault("feature_names", "").split(" "));
        Layout layout =
                names.getFirst().equals("Column_0") ? Layout.ofShape(names.size()) : Layout.of(names, List.of());
        List<String> labels = IntStream.range(0, objective.classes())
                .mapToObj(Integer::toString)
                .toList();
        Target target = labels.isEmpty() ? Target.number("label") : new Target(Target.Kind.CLASSES, "label", labels);
        return new ModelText(layout, target, header.containsKey("average_output"), objective);
    }

    /** @param lacking the steps of the model that the trees do not include */
    public String write(List<Tree> trees, List<String> lacking) {
        StringBuilder text = new StringBuilder(header(lacking));
        int index = 0;
        for (Tree whole : trees) {
            for (Tree tree : ClassTrees.of(whole)) {
                text.append(TREE)
                        .append(index++)
                        .append('\n')
                        .append(TreeText.write(tree))
                        .append('\n');
            }
        }
        return text.append(END).append('\n').toString();
    }

    private String header(List<String> lacking) {
        return "tree\nversion=v4\nnum_class=" + outputs() + "\nnum_tree_per_iteration=" + outputs()
                + "\nlabel_index=0\nmax_feature_idx=" + (layout.width() - 1)
                + (objective.text().isEmpty() ? "" : "\nobjective=" + objective.text())
                + (isForest ? "\naverage_output" : "")
                + (lacking.isEmpty() ? "" : "\n" + LACKS + "=" + String.join(", ", lacking))
                + "\nfeature_names=" + String.join(" ", names(lacking.isEmpty() ? "" : "prepared_"))
                + "\nfeature_infos=" + String.join(" ", Collections.nCopies(layout.width(), "none")) + "\n";
    }

    private int outputs() {
        return objective.outputs(target);
    }

    /** LightGBM takes no blanks in a name and no signs of JSON, and no name twice. */
    private Set<String> names(String prefix) {
        Set<String> names = new LinkedHashSet<>();
        for (String given : layout.numbers()) {
            String name = given.isEmpty() ? "_" : prefix + given.replaceAll("[^\\p{L}\\p{N}_.-]", "_");
            while (!names.add(name)) {
                name = name + "_" + names.size();
            }
        }
        return names;
    }

    /** Refuses a text that is damaged, or of another model. */
    public List<Tree> read(String text) {
        String unix = text.replace("\r\n", "\n");
        try {
            List<Tree> trees = trees(unix, layout.width());
            requireHeader(TreeText.lines(unix.substring(0, unix.indexOf(TREE))));
            if (trees.size() % outputs() != 0) {
                throw new IllegalArgumentException("it has " + trees.size() + " trees for " + outputs() + " classes");
            }
            return trees;
        } catch (IllegalArgumentException damage) {
            throw damaged(damage);
        }
    }

    private static LearnException damaged(IllegalArgumentException damage) {
        return new LearnException(
                "the LightGBM text of the model is damaged: " + damage.getMessage() + "; save the model again", damage);
    }

    private void requireHeader(Map<String, String> given) {
        Map<String, String> wanted = TreeText.lines(header(List.of()));
        for (String key : DECISIVE) {
            if (!Objects.equals(given.get(key), wanted.get(key))) {
                throw new IllegalArgumentException("its " + key + " does not fit the model's features and labels");
            }
        }
    }

    /** One or more. */
    static List<Tree> trees(String text, int width) {
        int first = text.indexOf(TREE);
        int end = text.indexOf(END);
        if (first < 0 || end < first) {
            throw new IllegalArgumentException("it is truncated, or has no trees");
        }
        return Stream.of(text.substring(first + TREE.length(), end).split(TREE))
                .map(block -> TreeText.read(block, width))
                .toList();
    }
}
