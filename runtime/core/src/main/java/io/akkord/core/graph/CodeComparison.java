package io.akkord.core.graph;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Whether a segment that asks for the same work as a stored one also has the same code and static settings. Declared
 * workflows and steps may change freely, and so may the operations of graphs that an earlier release has stored.
 */
public final class CodeComparison {

    private CodeComparison() {}

    /**
     * Returns the first difference.
     *
     * @param accepted the fingerprints that an operator has accepted since, and with them that completed tasks have run other code
     */
    public static Optional<String> difference(GraphSegment known, GraphSegment given, Collection<Long> accepted) {
        List<OperationSpec> before = known.operationTable();
        List<OperationSpec> now = given.operationTable();
        if (now.stream().anyMatch(operation -> accepted.contains(operation.fingerprint()))) {
            return Optional.empty();
        }
        return IntStream.range(0, Math.min(before.size(), now.size()))
                .mapToObj(row -> difference(before.get(row), now.get(row)))
                .flatMap(Optional::stream)
                .findFirst()
                .or(
                        () -> known.program().conventions().checksOwnClassOnly()
                                        || known.program()
                                                .valueCode()
                                                .equals(given.program().valueCode())
                                ? Optional.empty()
                                : Optional.of(
                                        "code in the classes of its arguments has changed, such as a constructor, compareTo or toString"));
    }

    private static Optional<String> difference(OperationSpec before, OperationSpec now) {
        if (!before.isVersioned()) {
            return Optional.empty();
        }
        if (before.fingerprint() != now.fingerprint()) {
            return Optional.of("the code of " + now.displayName() + " or of a method that it calls has changed");
        }
        List<StaticValue> earlier = before.settings();
        return now.settings().stream()
                .filter(value ->
                        earlier.stream().anyMatch(other -> other.field().equals(value.field()) && !other.equals(value)))
                .findFirst()
                .map(value -> "the static field " + value.field() + ", which " + now.displayName()
                        + " can read, has another value");
    }

    /** Hashes what is compared, for a name whose graph is pruned. It is 0 if nothing is. */
    public static long hash(GraphSegment segment) {
        long hash = segment.program().valueCode().hashCode();
        for (OperationSpec operation : segment.operationTable()) {
            if (operation.isVersioned()) {
                hash = 31 * hash + operation.fingerprint();
                for (StaticValue value : operation.settings()) {
                    hash = 31 * hash + value.checksum();
                }
            }
        }
        return hash;
    }
}
