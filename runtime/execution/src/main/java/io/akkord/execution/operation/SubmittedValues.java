package io.akkord.execution.operation;

import io.akkord.api.Portable;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.OldData;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.core.graph.CapturedValues;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.TableCodec;
import io.akkord.core.graph.ValueComparison;
import io.akkord.core.packed.LayoutHeader;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.allow.NotAllowedException;
import io.akkord.execution.value.OldValues;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.layout.Classless;
import io.akkord.execution.value.type.UndecodableException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the values of two submissions under one name. It makes no object of a user's class. */
public final class SubmittedValues implements ValueComparison {

    private static final String FILE = "io.akkord.storage.StoredFile";

    private final ValueCodec codec = new ValueCodec(AllowList.of(List.of()), ValueCodec.class.getClassLoader());

    @Override
    public boolean haveSameContent(byte[] earlier, byte[] later) {
        return ValueCodec.haveSameContent(earlier, later);
    }

    @Override
    public boolean isAsStored(byte[] stored, byte[] now) {
        return OldData.find(OldValues.class)
                .filter(old -> Arrays.equals(
                        old.withoutDerivedNames(LayoutHeader.strip(stored)),
                        old.withoutDerivedNames(LayoutHeader.strip(now))))
                .isPresent();
    }

    @Override
    public Optional<String> causeOfDifference(GraphSegment earlier, GraphSegment later) {
        Map<String, Set<Object>> before = versionsIn(earlier);
        Map<String, Set<Object>> now = versionsIn(later);
        if (before.isEmpty()
                || now.isEmpty()
                || !earlier.program()
                        .conventions()
                        .storedBy()
                        .equals(later.program().conventions().storedBy())) {
            return Optional.empty();
        }
        return Stream.concat(now.keySet().stream(), before.keySet().stream())
                .filter(part -> !Objects.equals(before.get(part), now.get(part)))
                .findFirst()
                .map(part -> part
                        + (!before.containsKey(part)
                                ? " is new"
                                : now.containsKey(part) ? " has changed" : " is gone"));
    }

    /** Returns the versions of files and functions by their descriptions. */
    private Map<String, Set<Object>> versionsIn(GraphSegment segment) {
        Map<String, Set<Object>> versions = new LinkedHashMap<>();
        try {
            Stream.concat(
                            segment.operationTable().stream()
                                    .filter(OperationSpec::belongsToLibrary)
                                    .flatMap(operation -> CapturedValues.of(operation).stream()),
                            IntStream.range(0, segment.taskCount())
                                    .boxed()
                                    .flatMap(task -> LiteralBlock.decode(segment.literalsOf(task)).stream())
                                    .map(LiteralBlock.Entry::value))
                    .forEach(value -> collect(decode(value, codec::decodeWithoutClasses), versions));
        } catch (IllegalArgumentException malformed) {
            return Map.of();
        }
        return versions;
    }

    private static @Nullable Object decode(byte[] value, Function<byte[], @Nullable Object> reading) {
        try {
            return reading.apply(value);
        } catch (UndecodableException | NotAllowedException _) {
            return null;
        }
    }

    private void collect(@Nullable Object value, Map<String, Set<Object>> versions) {
        switch (value) {
            case Classless(String type, Map<?, ?> members)
            when type.equals(FILE) -> add("the input file " + members.get("url"), members, versions);
            case Classless object -> collect(object.content(), versions);
            case Collection<?> elements -> elements.forEach(element -> collect(element, versions));
            case Map<?, ?> entries -> collect(entries.values(), versions);
            case Optional<?> optional -> collect(optional.orElse(null), versions);
            case Portable<?> portable -> {
                OperationSpec function = TableCodec.readOperation(
                        new PackedReader(ApiAccess.INSTANCE.nameOf(portable, _ -> new byte[0])));
                if (function.belongsToLibrary()) {
                    // It may wrap a function of the user.
                    CapturedValues.of(function)
                            .forEach(captured -> collect(decode(captured, codec::decodeWithoutLayouts), versions));
                }
                String name = function.lambda() ? "a lambda in " + function.className() : function.displayName();
                add("the code of " + name + ", with the methods that it calls,", function.fingerprint(), versions);
                add(
                        "a value that is captured by " + name,
                        ByteBuffer.wrap(CapturedValues.withoutLayouts(function).captured()),
                        versions);
                function.statics()
                        .forEach(field ->
                                add("the value of the static field " + field.field(), field.checksum(), versions));
            }
            case null, default -> {}
        }
    }

    private static void add(String part, Object version, Map<String, Set<Object>> versions) {
        versions.computeIfAbsent(part, _ -> new HashSet<>()).add(version);
    }
}
