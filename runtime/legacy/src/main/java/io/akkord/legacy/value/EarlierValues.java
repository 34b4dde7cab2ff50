package io.akkord.legacy.value;

import io.akkord.api.Task;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.OldValues;
import io.akkord.execution.value.layout.Members;
import io.akkord.legacy.Release;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The service through which the codec reads and hashes the values of earlier releases. */
public final class EarlierValues implements OldValues {

    /**
     * These saves replaced existing data, which today's refuse unless they are told to, or could write without staging. The
     * operations of learning accepted unknown categories, transparency and further pages, and a table kept the NaN of an array.
     */
    private static final Map<String, String> STORED_MEANINGS = Map.ofEntries(
            Map.entry("io.akkord.array.store.Stack#writePart", "writeReplacement"),
            Map.entry("io.akkord.array.store.StagedZarr#begin", "beginReplacement"),
            Map.entry("io.akkord.array.store.StagedZarr#write", "writeStaged"),
            Map.entry("io.akkord.image.ImageTasks#saveFile", "replaceFile"),
            Map.entry("io.akkord.image.ImageTasks#saveRaster", "replaceRaster"),
            Map.entry("io.akkord.image.TiffParts#write", "writeReplacement"),
            Map.entry("io.akkord.image.TiffParts#join", "joinReplacement"),
            Map.entry("io.akkord.learn.convert.ImageFiles#pixelsOf", "pixelsOfAny"),
            Map.entry("io.akkord.learn.convert.ImageFiles#embeddingsOf", "embeddingsOfAny"),
            Map.entry("io.akkord.learn.convert.ImagePredictions#ofFiles", "ofAnyFiles"),
            Map.entry("io.akkord.learn.evaluate.Judge#of", "ofAny"),
            Map.entry("io.akkord.learn.prepare.fitted.Indicators#of", "ofAny"),
            Map.entry("io.akkord.learn.prepare.fitted.CategoryCodes#of", "ofAny"),
            Map.entry("io.akkord.table.internal.convert.ArrayRows#stored", "storedWithNaN"));

    private static final Pattern FUNCTION_NAME = Pattern.compile("java_\\p{XDigit}{24}");

    @Override
    public Optional<Object> read(String className, int shape, Supplier<@Nullable Object> next, Records records) {
        return StoredShapes.of(className)
                .flatMap(shapes -> shapes.read(className, shape, next))
                .map(stored -> changeOf(className).read().apply(stored, records));
    }

    @Override
    public boolean namesMembers(String release) {
        return Release.named(release).isAtLeast(Release.V0_3);
    }

    @Override
    public Optional<StoredRecord> asStoredBy(
            String release, String className, int shape, Supplier<Map<String, @Nullable Object>> members) {
        return StoredShapes.of(className)
                .filter(shapes -> !shapes.isOnly(shape) || converts(className))
                .map(_ -> changeOf(className).write().apply(new OldRecord(className, members.get())))
                .filter(EarlierValues::isExpressible)
                .map(record -> stored(record, Release.named(release)));
    }

    /** A member that a record has gained since must say nothing. */
    private static boolean isExpressible(OldRecord record) {
        List<String> known = StoredShapes.of(record.className()).orElseThrow().members();
        return record.members().entrySet().stream()
                .allMatch(member -> known.contains(member.getKey())
                        ? !(member.getValue() instanceof OldRecord nested) || isExpressible(nested)
                        : Members.isAbsent(member.getValue()));
    }

    private static StoredRecord stored(OldRecord record, Release release) {
        StoredShapes shapes = StoredShapes.of(record.className()).orElseThrow();
        Map.Entry<Integer, Integer> shape = shapes.shapeOf(record, release);
        return new StoredRecord(
                record.className(),
                shape.getKey(),
                shapes.members().subList(0, shape.getValue()).stream()
                        .<@Nullable Object>map(
                                name -> component(record.members().get(name), release))
                        .toList());
    }

    private static @Nullable Object component(@Nullable Object value, Release release) {
        return switch (value) {
            case OldRecord nested -> stored(nested, release);
            case Optional<?> optional -> optional.map(content -> component(content, release));
            case null, default -> value;
        };
    }

    /** Whether a record has changed in more than added members. */
    public static boolean converts(String className) {
        return !changeOf(className).equals(RecordChange.NONE);
    }

    /** The changes of a library are loaded only for its own records, because the others may be missing. */
    private static RecordChange changeOf(String className) {
        Map<String, RecordChange> changes = switch (className.split("\\.")[2]) {
            case "api" -> ApiRecords.CHANGES;
            case "array" -> ArrayRecords.CHANGES;
            case "bag" -> BagRecords.CHANGES;
            case "image" -> ImageRecords.CHANGES;
            case "learn" -> LearnRecords.CHANGES;
            case "stream" -> StreamRecords.CHANGES;
            case "table" -> TableRecords.CHANGES;
            default -> Map.of();
        };
        return changes.getOrDefault(className, RecordChange.NONE);
    }

    @Override
    public OperationSpec withStoredMeaning(OperationSpec operation) {
        String method = STORED_MEANINGS.get(operation.className() + "#" + operation.methodName());
        return method == null ? operation : operation.withMethodName(method);
    }

    /** A method reference belongs to the class in which it is written, and each of these classes has only one. */
    @Override
    public Task<?> asSubmitted(Task<?> task) {
        return switch (task.operation()
                .map(operation -> StableNames.of(operation.getClass().getNestHost()))
                .orElse("")) {
            case "io.akkord.table.source.ConfiguredSource" -> TableCalls.asListed(task);
            case "io.akkord.table.source.sql.FileReferences" -> TableCalls.asResolved(task);
            case "io.akkord.learn.tree.internal.rows.Footprint" -> LearnRecords.asSharding(task);
            default -> task;
        };
    }

    /** A table's function is named by a hash of its fingerprint. The function itself stands beside that name. */
    @Override
    public byte[] withoutDerivedNames(byte[] value) {
        return FUNCTION_NAME
                .matcher(new String(value, StandardCharsets.ISO_8859_1))
                .replaceAll("java")
                .getBytes(StandardCharsets.ISO_8859_1);
    }
}
