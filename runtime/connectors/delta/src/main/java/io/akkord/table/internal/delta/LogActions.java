package io.akkord.table.internal.delta;

import io.delta.kernel.data.ColumnVector;
import io.delta.kernel.data.ColumnarBatch;
import io.delta.kernel.defaults.engine.DefaultJsonHandler;
import io.delta.kernel.defaults.internal.data.DefaultColumnarBatch;
import io.delta.kernel.defaults.internal.data.vector.DefaultGenericVector;
import io.delta.kernel.defaults.internal.data.vector.DefaultStructVector;
import io.delta.kernel.expressions.Predicate;
import io.delta.kernel.types.StringType;
import io.delta.kernel.types.StructType;
import io.delta.kernel.utils.CloseableIterator;
import io.delta.kernel.utils.FileStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads the actions of a log. The kernel demands that their paths are URIs, but deltalake leaves some characters unescaped. */
final class LogActions extends DefaultJsonHandler {
    private static final Pattern UNESCAPED =
            Pattern.compile("%(?!\\p{XDigit}{2})|[\\p{Z}\\p{Cc}\"#<>?\\[\\\\\\]^`{|}]|:(?!/)");
    private static final HexFormat PERCENT = HexFormat.of().withPrefix("%").withUpperCase();

    private final Map<String, String> spellings;

    /** @param spellings receives each path that is escaped, with its original */
    LogActions(DeltaLog log, Map<String, String> spellings) {
        super(new KernelFiles(log));
        this.spellings = spellings;
    }

    static String escaped(String path) {
        return UNESCAPED
                .matcher(path)
                .replaceAll(found -> PERCENT.formatHex(found.group().getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public CloseableIterator<ColumnarBatch> readJsonFiles(
            CloseableIterator<FileStatus> files, StructType schema, Optional<Predicate> hint) throws IOException {
        return super.readJsonFiles(files, schema, hint)
                .map(batch -> new DefaultColumnarBatch(
                        batch.getSize(),
                        schema,
                        IntStream.range(0, schema.length())
                                .mapToObj(i -> withEscapedPaths(batch.getColumnVector(i)))
                                .toArray(ColumnVector[]::new)));
    }

    private ColumnVector withEscapedPaths(ColumnVector actions) {
        if (!(actions.getDataType() instanceof StructType type) || type.indexOf("path") < 0) {
            return actions;
        }
        int path = type.indexOf("path");
        ColumnVector[] members =
                IntStream.range(0, type.length()).mapToObj(actions::getChild).toArray(ColumnVector[]::new);
        boolean[] isAbsent = new boolean[actions.getSize()];
        String[] paths = new String[isAbsent.length];
        for (int row = 0; row < paths.length; row++) {
            isAbsent[row] = actions.isNullAt(row);
            if (!isAbsent[row]) {
                String original = members[path].getString(row);
                paths[row] = escaped(original);
                if (!paths[row].equals(original)) {
                    spellings.putIfAbsent(paths[row], original);
                }
            }
        }
        members[path] = DefaultGenericVector.fromArray(StringType.STRING, paths);
        return new DefaultStructVector(paths.length, type, Optional.of(isAbsent), members);
    }
}
