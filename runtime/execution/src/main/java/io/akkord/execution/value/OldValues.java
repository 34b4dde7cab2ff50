package io.akkord.execution.value;

import io.akkord.api.Task;
import io.akkord.core.graph.OperationSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The part of the module for {@linkplain io.akkord.api.internal.OldData old data} that knows the values of earlier releases. */
public interface OldValues {

    /** A record as an earlier release has written it, whose class may be gone. It is a value itself, so it may be nested. */
    record StoredRecord(String className, int shape, List<@Nullable Object> components) {}

    /** Makes a record of today from members by name. Those that are not given are null, zero, false or empty. */
    @FunctionalInterface
    interface Records {
        Object make(String className, Map<String, @Nullable Object> members);
    }

    /**
     * Reads a record of a library that was stored without the names of its members, and converts it to today's.
     *
     * @param next reads the next member
     * @return nothing, without having read anything, if no release has stored this shape
     */
    Optional<Object> read(String className, int shape, Supplier<@Nullable Object> next, Records records);

    /** Whether a release has written the names of the members of users' classes. */
    boolean namesMembers(String release);

    /**
     * Returns a record of a library as a release has written it, so that the hashes of a graph that it has stored stay the same.
     *
     * @return nothing if today's form is the same, or if that release could not express the record
     */
    Optional<StoredRecord> asStoredBy(
            String release, String className, int shape, Supplier<Map<String, @Nullable Object>> members);

    /** Returns the operation that does today what this one did in a graph of an earlier release. */
    OperationSpec withStoredMeaning(OperationSpec operation);

    /** Returns a task as the releases have submitted it, which had several operations for some calls with literals. */
    Task<?> asSubmitted(Task<?> task);

    /** Returns an encoded value without the names that each release derives in its own way from the rest of it. */
    byte[] withoutDerivedNames(byte[] value);
}
