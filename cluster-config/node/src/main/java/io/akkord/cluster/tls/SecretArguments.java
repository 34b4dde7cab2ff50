package io.akkord.cluster.tls;

import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.os.OpenFiles;
import io.akkord.api.internal.os.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Keeps passwords out of a command line, which every account of a machine can read. Each argument that holds one is replaced by
 * {@code @file}, which both Java and the command {@code akkord} expand. Only the owner can read these files.
 *
 * @param prefix how the paths of the files begin
 */
public record SecretArguments(List<String> given, Path prefix) {

    /** Returns the arguments for the process, which can start after {@link #write}. */
    public List<String> visible() {
        List<String> all = new ArrayList<>(given);
        secrets().forEach(index -> all.set(index, "@" + file(index)));
        return all;
    }

    /** Replaces each file at once, because a process that was started earlier may be reading it. */
    public void write() throws IOException {
        for (int index : secrets()) {
            String escaped = given.get(index)
                    .replace("\\", "\\\\")
                    .replace("\"", "\\\"")
                    .replace("\n", "\\n")
                    .replace("\r", "\\r");
            Path draft = Path.of(prefix + "-" + UUID.randomUUID());
            Files.createDirectories(
                    Objects.requireNonNull(draft.toAbsolutePath().getParent()));
            OwnerOnly.write(draft, "\"" + escaped + "\"\n");
            OpenFiles.move(draft, file(index));
        }
    }

    public void delete() throws IOException {
        for (int index : secrets()) {
            Files.deleteIfExists(file(index));
        }
    }

    private List<Integer> secrets() {
        return IntStream.range(0, given.size())
                .filter(index -> Redaction.hasPassword(given.get(index)))
                .boxed()
                .toList();
    }

    private Path file(int index) {
        return Path.of(prefix + "-" + index);
    }
}
