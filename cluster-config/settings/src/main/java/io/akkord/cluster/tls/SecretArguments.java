package io.akkord.cluster.tls;

import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.os.OpenFiles;
import io.akkord.api.internal.os.OperatingSystem;
import io.akkord.api.internal.os.OwnerOnly;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Keeps passwords out of a command line, which every account of a machine can read. Each argument that holds one is replaced by
 * {@code @file}, which both Java and the command {@code akkord} expand. Only the owner can read these files. On Windows
 * they also carry a class path that is too long for a command line.
 *
 * @param prefix how the paths of the files begin
 */
public record SecretArguments(List<String> given, Path prefix) {

    private static final int LONGEST_ON_WINDOWS = 8_000;

    /** Java reads such a file as it would read the command line. */
    private static final Charset CHARSET =
            Charset.forName(OperatingSystem.IS_WINDOWS ? System.getProperty("sun.jnu.encoding", "UTF-8") : "UTF-8");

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
            try (OutputStream out = OwnerOnly.file(draft)) {
                out.write(("\"" + escaped + "\"\n").getBytes(CHARSET));
            }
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
                .filter(index -> Redaction.hasPassword(given.get(index))
                        || (OperatingSystem.IS_WINDOWS && given.get(index).length() > LONGEST_ON_WINDOWS))
                .boxed()
                .toList();
    }

    private Path file(int index) {
        return Path.of(prefix + "-" + index);
    }
}
