package io.akkord.actors.node;

import io.akkord.core.protocol.CodePart;
import io.akkord.execution.checkpoint.CodeFiles;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.checkpoint.StoreMarker;
import io.akkord.execution.checkpoint.StoreRows;
import io.akkord.execution.checkpoint.SupportFiles;
import io.akkord.execution.code.CodeStore;
import io.akkord.execution.code.SharedCode;
import io.akkord.execution.fetch.StoreWaits;
import io.akkord.execution.rows.FileRows;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The code of a cluster whose database may hold it. The parts of a file gather on the disk of the node that takes them.
 *
 * @param outside has the larger and the older files
 * @param waits whether a copy is repeated while the database is away
 */
public record DatabaseCode(StoreLocation place, SharedCode outside, CodeStore gathered, boolean waits)
        implements SharedCode {

    /** Returns the code of a cluster, wherever it is. */
    public static SharedCode orOutside(NodeSettings settings, boolean waits) {
        StoreLocation place = settings.storage().checkpoints();
        SharedCode outside = BucketCode.orDirectory(settings, waits);
        return place.database() == null
                ? outside
                : new DatabaseCode(place, outside, new CodeStore(settings.code().kept()), waits);
    }

    /** A file without a row is asked for even if the directory has it, because workers need not share that. */
    @Override
    public List<String> lacking(List<String> hashes) throws IOException {
        Optional<StoreRows> rows = StoreRows.of(place);
        if (rows.isEmpty()) {
            return outside.lacking(hashes);
        }
        List<String> lacking = new ArrayList<>();
        for (String hash : hashes) {
            Optional<FileRows.Row> row = rows.get().find(CodeFiles.pathOf(hash));
            if (row.isEmpty()) {
                lacking.add(hash);
            } else if (row.get().isReference()) {
                lacking.addAll(outside.lacking(List.of(hash)));
            }
        }
        return lacking;
    }

    @Override
    public int take(CodePart part) throws IOException {
        Optional<StoreRows> rows = StoreRows.of(place);
        if (rows.isEmpty()) {
            return outside.take(part);
        }
        int next = gathered.take(part);
        if (next == CodeStore.WHOLE) {
            Path file = gathered.requireIntact(part.hash());
            if (Files.size(file) > FileRows.MOST_BYTES) {
                StoreMarker.requireMounted(place);
            }
            new SupportFiles(place).writeCode(rows.get(), CodeFiles.pathOf(part.hash()), file);
        }
        return next;
    }

    @Override
    public void copy(String hash, Path to) throws IOException {
        try {
            if (!new StoreWaits(() -> false).repeat("", () -> copyRow(hash, to), away -> waits)) {
                outside.copy(hash, to);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private boolean copyRow(String hash, Path to) {
        String path = CodeFiles.pathOf(hash);
        if (StoreRows.of(place)
                .flatMap(rows -> rows.find(path))
                .map(FileRows.Row::isReference)
                .orElse(true)) {
            return false;
        }
        try (OutputStream out = Files.newOutputStream(to)) {
            new SupportFiles(place).copy(path, out);
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return outside.toString();
    }
}
