package io.akkord.array.internal.store;

import io.akkord.api.internal.Surroundings;
import io.akkord.array.Block;
import io.akkord.array.internal.commit.ArrayCommit;
import io.akkord.array.internal.commit.ArrayFolder;
import io.akkord.array.internal.commit.WrittenFile;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Location;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Operations that save a stack of {@code .npy} files, which wait under hidden names for an {@link ArrayCommit}. */
public final class Stack {

    private static final Pattern SIZE_AND_CHECKSUM = Pattern.compile("\\.(\\d+)\\.(\\d+)$");

    private Stack() {}

    /** The path of a file of a stack. */
    public static String file(String directory, int number) {
        return file(ArrayFile.of(directory), number).url();
    }

    /** Whether a directory has the first file of a stack, which is written last. */
    public static boolean exists(ArrayFile directory) throws IOException {
        return file(directory, 0).exists();
    }

    /** Returns the files of a stack if a directory has the given number of them. */
    public static Optional<List<StoredFile>> allFiles(ArrayFile directory, int count) throws IOException {
        if (!exists(directory)) {
            return Optional.empty();
        }
        Set<String> names =
                IntStream.range(0, count).mapToObj(number -> number + ".npy").collect(Collectors.toSet());
        List<StoredFile> files = Storage.guarded().files(directory.located(), 1).stream()
                .filter(file -> names.contains(file.name()))
                .toList();
        return files.size() == count ? Optional.of(files) : Optional.empty();
    }

    private static ArrayFile file(ArrayFile directory, int number) {
        return directory.resolve(number + ".npy");
    }

    /** Writes what will be a file of a new stack, and returns where it is until then. */
    public static String writePart(String directory, Block block) {
        ArrayFile folder = ArrayFile.of(directory);
        try {
            if (exists(folder)) {
                throw ArrayFolder.taken();
            }
        } catch (IOException e) {
            throw folder.notSaved(e);
        }
        return write(folder, ArrayFolder.NEW, block);
    }

    /** Like {@link #writePart}, for a stack that may replace another. */
    public static String writeReplacement(String directory, Block block) {
        return write(ArrayFile.of(directory), ArrayFolder.REPLACEMENT, block);
    }

    private static String write(ArrayFile folder, String prefix, Block block) {
        Storage.Content content = Npy.content(block);
        try {
            ArrayFile part = folder.resolve(
                    prefix + Surroundings.uniqueId() + "." + Npy.length(block) + "." + WrittenFile.checksumOf(content));
            part.write(content);
            return part.url();
        } catch (IOException e) {
            throw folder.notSaved(e);
        }
    }

    /** Makes the parts the stack of the directory. It can be repeated after a crash at any point. */
    public static String complete(String directory, List<String> parts) {
        ArrayFile folder = ArrayFile.of(directory);
        List<WrittenFile> files = IntStream.range(0, parts.size())
                .mapToObj(number -> written(Location.of(parts.get(number)).name(), number + ".npy"))
                .toList();
        try {
            new ArrayCommit(folder.folder(ArrayFolder.Format.STACK), files.getFirst(), files.subList(1, files.size()))
                    .run();
            return directory;
        } catch (IOException e) {
            throw folder.notSaved(e);
        }
    }

    private static WrittenFile written(String name, String target) {
        Matcher facts = SIZE_AND_CHECKSUM.matcher(name);
        return facts.find()
                ? new WrittenFile(name, target, Long.parseLong(facts.group(1)), Long.parseLong(facts.group(2)))
                : new WrittenFile(name, target, OptionalLong.empty(), OptionalLong.empty());
    }
}
