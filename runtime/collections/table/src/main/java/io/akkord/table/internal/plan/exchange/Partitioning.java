package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.plan.syntax.Expression;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Describes how rows are distributed over partitions.
 *
 * @param keys by whose hash, in this order; each as the texts of all expressions that have its value. Empty if by nothing known
 */
public record Partitioning(int partitions, List<Set<String>> keys) {
    public static Partitioning over(int partitions) {
        return new Partitioning(partitions, List.of());
    }

    static Partitioning byHash(int partitions, List<Expression> keys) {
        return new Partitioning(
                partitions, keys.stream().map(key -> Set.of(key.sql())).toList());
    }

    /** Whether rows in which these are equal lie in one partition. */
    public boolean keepsTogether(List<Expression> equal) {
        return partitions == 1 || placesIn(equal).isPresent();
    }

    /** For each key, the place of its expression among these; empty unless all are there. */
    Optional<List<Integer>> placesIn(List<Expression> expressions) {
        List<Integer> places = keys.stream()
                .flatMap(key -> IntStream.range(0, expressions.size())
                        .filter(i -> key.contains(expressions.get(i).sql()))
                        .limit(1)
                        .boxed())
                .toList();
        return keys.isEmpty() || places.size() < keys.size() ? Optional.empty() : Optional.of(places);
    }

    /** The same, knowing that two expressions have one value. */
    Partitioning knowing(String one, String other) {
        return new Partitioning(
                partitions,
                keys.stream()
                        .map(key -> key.contains(one) || key.contains(other)
                                ? Stream.concat(key.stream(), Stream.of(one, other))
                                        .collect(Collectors.toSet())
                                : key)
                        .toList());
    }

    Partitioning unknown() {
        return over(partitions);
    }
}
