package io.akkord.execution.checkpoint;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Reads the files in which streams keep their keyed state in a checkpoint store. They are named {@code STREAM.UUID/FILE} and never
 * change. Only their stream writes and deletes them.
 */
public record StateFiles(StoreLocation checkpoints) {

    /** The size of every part of a file but the last. It is half of what a message may have. */
    public static final int PART_BYTES = 256 * 1024;

    /** The name of a file that is still being written begins with a dot. */
    private static final Pattern NAME = Pattern.compile("[\\w-]+\\.[\\w-]+/\\w[\\w.-]*");

    /**
     * The path of a file relative to the checkpoint store.
     *
     * @throws IllegalArgumentException if the name could lead anywhere else
     */
    public static String pathOf(String file) {
        if (!NAME.matcher(file).matches()) {
            throw new IllegalArgumentException("this is not the name of a stream's state file: " + file);
        }
        return CheckpointStore.STATE_FOLDER + "/" + file;
    }

    /** The files of a stream in ascending order. */
    public List<String> of(String stream) throws IOException {
        ResultFiles store = ResultFiles.of(checkpoints);
        List<String> files = new ArrayList<>();
        for (String folder : store.names(CheckpointStore.STATE_FOLDER)) {
            if (folder.startsWith(stream + ".")) {
                store.names(CheckpointStore.STATE_FOLDER + "/" + folder)
                        .forEach(name -> files.add(folder + "/" + name));
            }
        }
        return files.stream().filter(NAME.asMatchPredicate()).sorted().toList();
    }

    /** The part of a file that begins at an offset; empty if the file is missing. */
    public Optional<byte[]> read(String file, long offset) throws IOException {
        return new SupportFiles(checkpoints).part(pathOf(file), offset);
    }

    static boolean isPath(String path) {
        String folder = CheckpointStore.STATE_FOLDER + "/";
        return path.startsWith(folder)
                && NAME.matcher(path.substring(folder.length())).matches();
    }

    /** Whether a change log or a snapshot contradicts the checksum behind its format byte. The tables of RocksDB have no such header. */
    public boolean isDamaged(String file) throws IOException {
        if (file.endsWith(".sst")) {
            return false;
        }
        try (DataInputStream in = new DataInputStream(new SupportFiles(checkpoints).open(pathOf(file)))) {
            in.skipNBytes(1);
            int expected = in.readInt();
            CRC32C crc = new CRC32C();
            in.transferTo(new CheckedOutputStream(OutputStream.nullOutputStream(), crc));
            return expected != (int) crc.getValue();
        } catch (EOFException cutShort) {
            return true;
        }
    }
}
