package io.akkord.image;

import io.akkord.api.internal.WorkerCallable;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.array.Block;
import io.akkord.array.Region;
import io.akkord.image.internal.tile.TileFile;
import io.akkord.image.internal.tile.TileSteps;
import io.akkord.image.raster.ImageException;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.store.AccessPoints;
import io.akkord.storage.internal.store.Location;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.ImageOutputStream;

/**
 * Describes a TIFF file that is written tile by tile.
 *
 * @param file the absolute path or URL, which all workers must share
 * @param width the image width in pixels
 * @param height the image height in pixels
 * @param channels 1 for grayscale or 3 for RGB
 */
@WorkerCallable
record TiffParts(String file, int width, int height, int channels) {

    /** Rows and columns of a tile: a multiple of 16, as the format wants it. */
    static final int SIDE = 1024;
    /** Offsets have 32 bits; the last mebibytes are for what stands beside the samples. */
    static final long MOST_BYTES = (4L << 30) - (16 << 20);

    private boolean isTaken(Storage storage, boolean overwrites) throws IOException {
        return !overwrites && storage.find(file).isPresent();
    }

    private ImageException taken() {
        return new ImageException(
                "the image " + FileNames.bare(file) + " exists; choose another name, or use LargeImages.replacing");
    }

    int columns() {
        return (width + SIDE - 1) / SIDE;
    }

    private String folder() {
        return Storage.resolve(file, "../." + Location.of(file).name() + ".parts");
    }

    private String part(int number) {
        return Storage.resolve(folder(), Integer.toString(number));
    }

    /**
     * The samples of a tile: rows from the top, channels of a pixel together.
     *
     * @param checksum what {@link #write} gave for it
     */
    byte[] samples(int number, int checksum) {
        String part = part(number);
        try {
            byte[] samples = FileNames.read(part);
            // Graphs that began with release 0.2 have the number in its place.
            if (checksum != checksum(samples) && checksum != number) {
                throw new ImageException("the part " + part + " of the image " + file
                        + " is not what this graph wrote: something else writes the same image. Save it again");
            }
            return samples;
        } catch (IOException e) {
            throw new ImageException("the part " + part + " of the image " + file + " cannot be read: " + e, e);
        }
    }

    private static int checksum(byte[] samples) {
        CRC32C sum = new CRC32C();
        sum.update(samples);
        return (int) sum.getValue();
    }

    /** Writes one tile next to the output file and returns the checksum of its pixels. */
    public static int write(TiffParts parts, int number, Block block) {
        return write(parts, number, block, false);
    }

    /** Like {@link #write}, for a file that may exist. */
    public static int writeReplacement(TiffParts parts, int number, Block block) {
        return write(parts, number, block, true);
    }

    private static int write(TiffParts parts, int number, Block block, boolean overwrites) {
        byte[] samples = TileSteps.raster(block).pixels();
        try {
            Storage storage = Storage.guarded();
            if (parts.isTaken(storage, overwrites)) {
                throw parts.taken();
            }
            storage.write(parts.part(number), Storage.Content.of(samples));
        } catch (IOException e) {
            throw new ImageException("a part of the image " + parts.file + " cannot be written: " + e, e);
        }
        return checksum(samples);
    }

    /**
     * Assembles the TIFF file, deletes the temporary tiles, and returns the file's path or URL.
     *
     * @param written the checksum that {@link #write} returned for each tile
     */
    public static String join(TiffParts parts, List<Integer> written) {
        return join(parts, written, false);
    }

    /** Like {@link #join}, but also overwrites an existing file. */
    public static String joinReplacement(TiffParts parts, List<Integer> written) {
        return join(parts, written, true);
    }

    private static String join(TiffParts parts, List<Integer> written, boolean overwrites) {
        Storage storage = Storage.guarded();
        try {
            // The first part goes first: while it is there, all are.
            if (storage.find(parts.part(0)).isPresent()) {
                if (!parts.isTaken(storage, overwrites)) {
                    parts.writeWhole(storage, written, overwrites);
                } else if (!parts.isJoined(written)) {
                    throw parts.taken();
                }
                storage.delete(parts.part(0));
            } else if (!parts.isJoined(written)) {
                throw new ImageException("the parts of the image " + parts.file
                        + " are gone, and the existing file does not match them; save it again");
            }
            storage.delete(parts.folder());
        } catch (IOException e) {
            throw new ImageException("the image " + parts.file + " cannot be written: " + e, e);
        }
        return parts.file;
    }

    /** Whether the file has these tiles: an earlier try may have come that far, and only its report was lost. */
    private boolean isJoined(List<Integer> written) {
        TileFile whole = new TileFile(file, width, height, channels, Optional.empty(), Optional.empty());
        try {
            for (int number = 0; number < written.size(); number++) {
                Block tile = whole.apply(region(number));
                if (checksum(TileSteps.raster(tile).pixels()) != written.get(number)) {
                    return false;
                }
            }
            return true;
        } catch (ImageException e) {
            return false;
        }
    }

    private Region region(int number) {
        int top = number / columns() * SIDE;
        int left = number % columns() * SIDE;
        int high = Math.min(SIDE, height - top);
        int wide = Math.min(SIDE, width - left);
        return new Region(
                new long[] {top, left, 0}, new int[] {high, wide, channels}, new long[] {height, width, channels});
    }

    /** The writer goes back in its file, so it needs a local one. */
    private void writeWhole(Storage storage, List<Integer> written, boolean overwrites) throws IOException {
        boolean isLocal = !Storage.isUrl(file);
        Path folder = isLocal ? Path.of(folder()) : WorkerEnvironment.current().scratch();
        Path draft = folder.resolve(UUID.randomUUID() + ".tmp");
        try {
            writeTo(draft, written);
            if (isTaken(storage, overwrites) && !isJoined(written)) {
                throw taken();
            }
            if (isLocal) {
                try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                    channel.force(false);
                }
                storage.move(draft.toString(), file);
            } else {
                storage.write(file, Storage.Content.of(draft));
            }
        } finally {
            AccessPoints.write("deleting", Location.of(draft), () -> Files.deleteIfExists(draft));
        }
    }

    private void writeTo(Path target, List<Integer> written) throws IOException {
        Iterator<ImageWriter> writers = ImageIO.getImageWritersByFormatName("tiff");
        ImageWriter writer = writers.next();
        try (ImageOutputStream out = ImageIO.createImageOutputStream(target.toFile())) {
            ImageWriteParam settings = writer.getDefaultWriteParam();
            settings.setTilingMode(ImageWriteParam.MODE_EXPLICIT);
            settings.setTiling(SIDE, SIDE, 0, 0);
            writer.setOutput(out);
            writer.write(null, new IIOImage(new PartedImage(this, written), null, null), settings);
        } finally {
            writer.dispose();
        }
    }
}
