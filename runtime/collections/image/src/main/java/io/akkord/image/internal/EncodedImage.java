package io.akkord.image.internal;

import io.akkord.image.internal.format.ByteInput;
import io.akkord.image.internal.format.ImageFormat;
import io.akkord.image.internal.format.ImageHeader;
import io.akkord.image.internal.format.Pages;
import io.akkord.image.internal.kernel.Decoding;
import io.akkord.image.internal.kernel.Kernel;
import io.akkord.image.internal.kernel.Layers;
import io.akkord.image.internal.kernel.Orientation;
import io.akkord.image.internal.kernel.Picture;
import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.ImageStep;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The bytes of an image file with their header. All code that treats an image as a value decodes it through this class. */
public final class EncodedImage {

    /** A JPEG with more pixels than this is decoded at a reduced scale if that still leaves enough of them. */
    public static final long LARGE_PIXELS = 4_000_000;

    /** This is above the 200 megapixels of the largest phone cameras. */
    private static final long MOST_PIXELS = 250_000_000;

    /** A reduced image keeps this multiple of the needed size, so that resizing it gives nearly the same pixels. */
    private static final int MARGIN = 2;

    private static final byte[] FAILURE = "Akkord could not decode this image: ".getBytes(StandardCharsets.UTF_8);

    private final String name;
    private final byte[] bytes;
    private final ImageHeader header;
    private final boolean isOnItsSide;

    /** @throws ImageException if the header cannot be read */
    public EncodedImage(String name, byte[] bytes) {
        this.name = name;
        this.bytes = bytes;
        if (Arrays.equals(bytes, 0, Math.min(bytes.length, FAILURE.length), FAILURE, 0, FAILURE.length)) {
            throw damaged(
                    new String(bytes, FAILURE.length, bytes.length - FAILURE.length, StandardCharsets.UTF_8), null);
        }
        try {
            header = ImageHeader.check(name, bytes, Long.MAX_VALUE);
        } catch (ImageException e) {
            throw damaged(String.valueOf(e.getMessage()), e);
        }
        isOnItsSide = Orientation.of(new ByteInput(bytes)).isOnItsSide();
    }

    /** Returns bytes that stand in for a result that a damaged file did not give. Any use of them reports the damage. */
    public static byte[] failingWith(String damage) {
        return (new String(FAILURE, StandardCharsets.UTF_8) + damage).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the width of the upright image. */
    public int width() {
        return isOnItsSide ? header.height() : header.width();
    }

    /** Returns the height of the upright image. */
    public int height() {
        return isOnItsSide ? header.width() : header.height();
    }

    public long pixels() {
        return (long) header.width() * header.height();
    }

    /** Returns the largest reduction of the image from which it can be resized to the given size. */
    public int reductionFor(double width, double height) {
        int reduction = 1;
        while (header.format() == ImageFormat.JPEG
                && reduction < Decoding.MOST_REDUCTION
                && width() >= 2 * reduction * MARGIN * width
                && height() >= 2 * reduction * MARGIN * height) {
            reduction *= 2;
        }
        return reduction;
    }

    /** Decodes the image and applies steps to it, with all its bits. If the first step shrinks a large JPEG, less is decoded. */
    public <T> T decode(List<ImageStep> steps, Function<Picture, T> end) {
        Optional<ImageStep> first = steps.stream().dropWhile(Layers::isChoice).findFirst();
        int reduction = pixels() > LARGE_PIXELS && first.orElse(null) instanceof ImageStep.Resize resize
                ? reductionFor(resize.width(), resize.height())
                : 1;
        return decode(true, reduction, steps, end);
    }

    public <T> T decode(boolean keepsDepth, int reduction, List<ImageStep> steps, Function<Picture, T> end) {
        Picture picture = unpack(keepsDepth, reduction, Layers.of(steps));
        try {
            for (ImageStep step : steps) {
                picture = picture.apply(step);
            }
            return end.apply(picture);
        } catch (ImageException e) {
            throw new ImageException("the image " + name + ": " + e.getMessage(), e);
        } finally {
            picture.close();
        }
    }

    /** Returns for each page a file that begins with it, or nothing if there is only one. */
    public Optional<Stream<byte[]>> pages() {
        try {
            return Pages.hasSeveral(new ByteInput(bytes)) ? Optional.of(Pages.ofTiff(bytes)) : Optional.empty();
        } catch (IOException e) {
            throw damaged("the pages of the image " + name + " cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the file that a stored graph sees, to which transparency and further pages mean nothing. Other files and
     * damaged ones stay as they are.
     */
    public static byte[] withoutLayers(String name, byte[] bytes) {
        try {
            EncodedImage image = new EncodedImage(name, bytes);
            if (image.header.format() == ImageFormat.JPEG || image.isReadable()) {
                return bytes;
            }
            try (Picture picture = image.unpack(true, 1, Layers.IGNORED)) {
                return picture.encode("png", 100);
            }
        } catch (ImageException damaged) {
            return bytes;
        }
    }

    private boolean isReadable() {
        try {
            return decode(List.of(), _ -> true);
        } catch (ImageException refused) {
            return false;
        }
    }

    private Picture unpack(boolean keepsDepth, int reduction, Layers layers) {
        if (pixels() / reduction / reduction > MOST_PIXELS) {
            throw damaged(
                    "the image " + name + " has " + width() + "x" + height() + " pixels, more than the " + MOST_PIXELS
                            + " that are decoded in one piece; read it with LargeImages",
                    null);
        }
        try {
            return Kernel.load().decode(name, bytes, new Decoding(MOST_PIXELS, keepsDepth, reduction, layers));
        } catch (ImageException e) {
            throw damaged(String.valueOf(e.getMessage()), e);
        }
    }

    private ImageException damaged(String message, @Nullable Throwable cause) {
        return new ImageException(message, new Damage(name, cause));
    }

    /** Returns whether an exception says that the file of this name cannot be decoded, and not that a step was wrong. */
    public static boolean isDamageOf(String name, ImageException failure) {
        return failure.getCause() instanceof Damage damage && name.equals(damage.getMessage());
    }

    /** Marks a failure as the fault of a file. Its message is the file's name. */
    private static final class Damage extends Exception {
        private static final long serialVersionUID = 1;

        Damage(String name, @Nullable Throwable cause) {
            super(name, cause, false, false);
        }
    }
}
