package io.akkord.array.store;

import io.akkord.api.internal.Surroundings;
import io.akkord.array.Block;
import java.io.IOException;
import java.util.List;

/**
 * Operations that save a stack of {@code .npy} files. All are written beside their places, and then moved there by one
 * task; the first one comes last, so that there is a stack only when it is complete.
 */
public final class Stack {

    private Stack() {}

    /** The path of a file of a stack. */
    public static String file(String directory, int number) {
        return file(ArrayFile.of(directory), number).url();
    }

    /** Whether a directory has the first file of a stack, which is written last. */
    public static boolean exists(ArrayFile directory) throws IOException {
        return file(directory, 0).exists();
    }

    private static ArrayFile file(ArrayFile directory, int number) {
        return directory.resolve(number + ".npy");
    }

    /** Writes what will be a file of the stack, and returns where it is until then. */
    public static String writePart(String directory, Block block) {
        ArrayFile part = ArrayFile.of(directory).resolve(".part-" + Surroundings.uniqueId());
        part.write(Npy.content(block));
        return part.url();
    }

    /** Moves the parts to their places, and deletes what an earlier, longer stack has behind them. */
    public static String complete(String directory, List<String> parts) {
        ArrayFile folder = ArrayFile.of(directory);
        try {
            // Without its first part all are in place, from a try that ended before it was recorded.
            if (ArrayFile.of(parts.get(0)).exists()) {
                file(folder, 0).delete();
            }
            for (int i = parts.size() - 1; i >= 0; i--) {
                ArrayFile part = ArrayFile.of(parts.get(i));
                ArrayFile target = file(folder, i);
                if (part.exists()) {
                    part.moveTo(target);
                } else if (!target.exists()) {
                    throw new IllegalStateException(
                            part + ", which was to become " + target + ", has been deleted; save the stack again");
                }
                if (i == parts.size() - 1) {
                    deleteBehind(folder, i);
                }
            }
            return directory;
        } catch (IOException e) {
            throw folder.failed("complete the stack in", e);
        }
    }

    /** Deletes the files behind this one, from the end, so that what is broken off can be done again. */
    static void deleteBehind(ArrayFile directory, int last) throws IOException {
        int end = last + 1;
        while (file(directory, end).exists()) {
            end++;
        }
        while (--end > last) {
            file(directory, end).delete();
        }
    }
}
