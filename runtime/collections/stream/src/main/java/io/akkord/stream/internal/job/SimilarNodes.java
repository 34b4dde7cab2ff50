package io.akkord.stream.internal.job;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Compares the functions of stored nodes with those of as many similar nodes of a new program, both in their program's order. */
record SimilarNodes(List<Layout.Node> stored, List<Layout.Node> present) {

    /** Whether both have the same functions in any order, and these tell all nodes apart. */
    boolean arePermuted() {
        Set<Optional<Long>> distinct = Set.copyOf(functions(stored));
        return !distinct.contains(Optional.<Long>empty())
                && distinct.size() == stored.size()
                && distinct.equals(Set.copyOf(functions(present)));
    }

    /** The stored node with the functions of a present one. Only for nodes that {@link #arePermuted}. */
    Layout.Node storedLike(int index) {
        return stored.get(functions(stored).indexOf(present.get(index).functions()));
    }

    /** Whether the functions of a stored node have left their position and appear at another one. */
    boolean haveMoved() {
        List<Integer> changed = IntStream.range(0, stored.size())
                .filter(index -> !isUnchanged(index))
                .boxed()
                .toList();
        return !Collections.disjoint(
                changed.stream()
                        .flatMap(index -> stored.get(index).functions().stream())
                        .toList(),
                changed.stream()
                        .flatMap(index -> present.get(index).functions().stream())
                        .toList());
    }

    /** The stored nodes that could have changed places without a sign. */
    List<Layout.Node> unconfirmed() {
        List<Optional<Long>> functions = functions(stored);
        List<Layout.Node> open = IntStream.range(0, stored.size())
                .filter(index -> !isUnchanged(index) || Collections.frequency(functions, functions.get(index)) > 1)
                .mapToObj(stored::get)
                .toList();
        return open.size() > 1 ? open : List.of();
    }

    private boolean isUnchanged(int index) {
        Optional<Long> former = stored.get(index).functions();
        return former.isPresent() && former.equals(present.get(index).functions());
    }

    private static List<Optional<Long>> functions(List<Layout.Node> nodes) {
        return nodes.stream().map(Layout.Node::functions).toList();
    }
}
