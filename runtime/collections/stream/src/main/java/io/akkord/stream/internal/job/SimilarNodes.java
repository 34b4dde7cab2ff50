package io.akkord.stream.internal.job;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Compares the functions of stored nodes with those of as many similar nodes of a new program, both in their program's order. */
record SimilarNodes(List<Layout.Node> stored, List<Layout.Node> present) {

    /** The stored partner of each present node, if both have the same functions in any order, and these tell all nodes apart. */
    Optional<List<Layout.Node>> permuted() {
        return byCode().permutation()
                .or(() -> byName().permutation())
                .map(indexes -> indexes.stream().map(stored::get).toList());
    }

    /** Whether the functions of a stored node have left their position and appear at another one. */
    boolean haveMoved() {
        return byCode().haveMoved() || byName().haveMoved();
    }

    /**
     * Whether several operators could have changed places without a sign. A stream that has not stored its code cannot tell, so a
     * program that names these operators vouches for their order.
     */
    boolean mayHaveSwapped() {
        Hashes code = byCode();
        Hashes names = byName();
        List<Integer> open = indexes(stored)
                .filter(index ->
                        present.get(index).code().isPresent() && !code.isUnchanged(index) && !names.identifies(index))
                .boxed()
                .toList();
        return open.size() > 1
                && open.stream()
                        .anyMatch(index -> stored.get(index).code().isPresent()
                                || present.get(index).name().isEmpty());
    }

    private Hashes byCode() {
        return hashes(node -> node.code().map(Stage.Code::all));
    }

    private Hashes byName() {
        return hashes(Layout.Node::functions);
    }

    private Hashes hashes(Function<Layout.Node, Optional<Long>> hash) {
        return new Hashes(
                stored.stream().map(hash).toList(), present.stream().map(hash).toList());
    }

    private static IntStream indexes(List<?> list) {
        return IntStream.range(0, list.size());
    }

    private record Hashes(List<Optional<Long>> before, List<Optional<Long>> now) {

        Optional<List<Integer>> permutation() {
            Set<Optional<Long>> distinct = Set.copyOf(before);
            return !distinct.contains(Optional.<Long>empty())
                            && distinct.size() == before.size()
                            && distinct.equals(Set.copyOf(now))
                    ? Optional.of(now.stream().map(before::indexOf).toList())
                    : Optional.empty();
        }

        boolean haveMoved() {
            List<Integer> changed =
                    indexes(before).filter(index -> !isUnchanged(index)).boxed().toList();
            return !Collections.disjoint(
                    changed.stream()
                            .flatMap(index -> before.get(index).stream())
                            .toList(),
                    changed.stream().flatMap(index -> now.get(index).stream()).toList());
        }

        boolean identifies(int index) {
            return isUnchanged(index) && Collections.frequency(before, before.get(index)) == 1;
        }

        boolean isUnchanged(int index) {
            return before.get(index).isPresent() && before.get(index).equals(now.get(index));
        }
    }
}
