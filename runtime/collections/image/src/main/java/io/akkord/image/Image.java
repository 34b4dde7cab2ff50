package io.akkord.image;

import io.akkord.image.internal.EncodedImage;
import io.akkord.image.internal.Overlay;
import io.akkord.image.internal.kernel.Cropping;
import io.akkord.image.internal.kernel.Kernel;
import io.akkord.image.internal.kernel.Picture;
import io.akkord.image.raster.Box;
import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Mask;
import io.akkord.image.raster.Raster;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Holds one image as a value that bags, tables and streams can contain. An image consists of a name and the bytes of an
 * image file, so it takes little memory, and it is decoded only by the methods that need its pixels. These methods throw
 * an {@link ImageException} that names the image if it is damaged.
 *
 * <p>An image is always upright, and keeps 16 bits per sample if its file has them. One with transparent
 * pixels or several pages counts as damaged, unless its steps begin with {@link ImageStep.Flatten} or
 * {@link ImageStep.FirstPage}. An image that a method derives from another is encoded without loss. Images are equal if
 * their names and bytes are equal. The array is shared rather than copied, so do not modify it.
 *
 * <pre>{@code
 * Images images = Images.in(akkord);
 * Bag<Image> thumbnails = images.read("photos")
 *         .filter(photo -> photo.width() > photo.height())
 *         .map(photo -> photo.with(new ImageStep.Resize(160, 120, ImageStep.Filter.AREA)));
 * images.write(thumbnails, "thumbnails", "jpg");
 * }</pre>
 *
 * @param name the path or URL of the image's file, or any other name
 * @param bytes the contents of a JPEG, PNG, TIFF, WebP, BMP or GIF file
 */
public record Image(String name, byte[] bytes) {

    private static final long MOST_BYTES = 1 << 30;

    /** Reads a file in the calling thread. In a task, the worker's {@code akkord.files.allow} must permit it. */
    public static Image read(String url) throws IOException {
        return read(Storage.guarded().stat(url));
    }

    /**
     * Reads a file that was listed earlier.
     *
     * @throws IOException if the file cannot be read, or has changed since it was listed
     */
    public static Image read(StoredFile file) throws IOException {
        return read(Storage.guarded(), file);
    }

    static Image read(Storage storage, StoredFile file) throws IOException {
        String name = FileNames.bare(file.url());
        if (file.size() > MOST_BYTES) {
            throw new ImageException("the image " + name + " has more than 1 GiB; read it with LargeImages");
        }
        return new Image(name, storage.read(file, 0, (int) file.size()));
    }

    /** Creates an image from pixels. */
    public static Image of(String name, Raster raster) {
        try (Picture picture = Kernel.load().of(raster)) {
            return new Image(name, picture.encode(raster.bits() > Byte.SIZE ? "png" : "bmp", OutputFiles.QUALITY));
        }
    }

    /**
     * Writes the image atomically in the calling thread. Lossy formats get a quality of 90.
     *
     * @param url the path or URL of the file, whose extension selects the format
     * @throws ImageException if the file exists with other content
     * @see #replace
     * @see Images#write
     */
    public Saved write(String url) throws IOException {
        return write(url, false);
    }

    /** Writes the image like {@link #write}, but also overwrites an existing file. */
    public Saved replace(String url) throws IOException {
        return write(url, true);
    }

    private Saved write(String url, boolean overwrites) throws IOException {
        String ending = url.substring(url.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        OutputFiles.requireFormat(ending, OutputFiles.QUALITY);
        byte[] file = encode(ending, OutputFiles.QUALITY, true);
        return OutputFiles.write(Storage.absolute(url), file, overwrites, "choose another name, or call replace");
    }

    byte[] encode(String ending, int quality, boolean refusesLoss) {
        return encoded().decode(List.of(), picture -> OutputFiles.encode(picture, ending, quality, refusesLoss));
    }

    /** Returns the width in pixels, which is read from the header. */
    public int width() {
        return encoded().width();
    }

    /** Returns the height in pixels, which is read from the header. */
    public int height() {
        return encoded().height();
    }

    /**
     * Decodes the image, applies steps to it, and returns its pixels. If the first step shrinks a JPEG of more than four
     * megapixels, the file is decoded only at the scale that the step needs.
     */
    public Raster raster(ImageStep... steps) {
        return encoded().decode(List.of(steps), Picture::raster);
    }

    /** Returns an image of the same name with the pixels that {@link #raster} returns for these steps. */
    public Image with(ImageStep... steps) {
        return of(name, raster(steps));
    }

    /**
     * Returns one image for each page of a TIFF file, after the given steps. The pages of {@code scan.tif} are called
     * {@code scan-1.tif}, {@code scan-2.tif} and so on. A file with one page keeps its name.
     *
     * @throws ImageException if the file is an animation
     */
    public List<Image> pages(ImageStep... steps) {
        ImageStep[] ofPage = Stream.concat(Stream.of(new ImageStep.FirstPage()), Stream.of(steps))
                .toArray(ImageStep[]::new);
        List<Image> pages = new ArrayList<>();
        encoded()
                .pages()
                .ifPresentOrElse(
                        files -> files.forEachOrdered(file -> pages.add(new Image(name, file)
                                .with(ofPage)
                                .withName(name.replaceFirst("(\\.[^./]*)?$", "-" + (pages.size() + 1) + "$0")))),
                        () -> pages.add(steps.length == 0 ? this : with(steps)));
        return List.copyOf(pages);
    }

    /** Returns the same image under another name. */
    public Image withName(String other) {
        return new Image(other, bytes);
    }

    /**
     * Returns the same image with a name that is relative to a directory. {@link Images#write} keeps the subdirectories
     * of such a name.
     *
     * @param folder an absolute path or a URL
     * @throws IllegalArgumentException if the image's name is not in that directory
     */
    public Image relativeTo(String folder) {
        String prefix = Storage.absolute(folder).replaceFirst("/*$", "/");
        if (!name.startsWith(prefix)) {
            throw new IllegalArgumentException("the image " + name + " is not in " + prefix
                    + "; give the absolute path or the URL of a directory that contains it");
        }
        return withName(name.substring(prefix.length()));
    }

    /**
     * Returns one image for each box, decoding this image once. A box is rounded to whole pixels and clipped to the image.
     * The name of a crop ends in its position and size, as in {@code photo.jpg#xywh=40,10,64,80}.
     *
     * @throws ImageException if a box lies outside the image
     */
    public List<Image> crops(List<Box> boxes) {
        return boxes.isEmpty()
                ? List.of()
                : derived(whole -> boxes.stream().map(box -> crop(whole, box)).toList());
    }

    private Image crop(Raster whole, Box box) {
        if (box.x() >= whole.width()
                || box.y() >= whole.height()
                || box.x() + box.width() <= 0
                || box.y() + box.height() <= 0) {
            throw new ImageException(box + " is outside its " + whole.width() + "x" + whole.height() + " pixels");
        }
        int left = rounded(box.x(), 0, whole.width() - 1);
        int top = rounded(box.y(), 0, whole.height() - 1);
        int width = rounded(box.x() + box.width(), left + 1, whole.width()) - left;
        int height = rounded(box.y() + box.height(), top + 1, whole.height()) - top;
        return of(
                name + OutputFiles.CROP + left + "," + top + "," + width + "," + height,
                Cropping.crop(whole, new ImageStep.Crop(left, top, width, height)));
    }

    private static int rounded(double value, int least, int most) {
        return (int) Math.max(least, Math.min(most, Math.round(value)));
    }

    /** Returns an 8-bit color copy on which the boxes are drawn, each with its label and score. */
    public Image withBoxes(List<Box> boxes) {
        return derived(raster -> of(name, new Overlay(raster).boxes(boxes)));
    }

    /**
     * Returns an 8-bit color copy in which each class of a mask is tinted, except for the first.
     *
     * @throws ImageException if the mask has another size
     */
    public Image withMask(Mask mask) {
        return derived(raster -> of(name, new Overlay(raster).mask(mask)));
    }

    /** Returns an 8-bit color copy with a line of text in its top left corner. */
    public Image withCaption(String text) {
        return derived(raster -> of(name, new Overlay(raster).caption(text)));
    }

    /**
     * Applies a function to this image, and reports a damaged image in the result instead of throwing. Any other exception
     * of the function is passed on.
     *
     * <pre>{@code
     * Bag<Processed<Integer>> widths = Images.in(akkord).read("photos").map(photo -> photo.process(Image::width));
     * }</pre>
     *
     * @param function must not return null
     */
    public <T> Processed<T> process(Function<? super Image, ? extends T> function) {
        try {
            T value = Objects.requireNonNull(function.apply(this), "the function of an image must not return null");
            return new Processed<>(name, value, "");
        } catch (ImageException e) {
            if (!EncodedImage.isDamageOf(name, e)) {
                throw e;
            }
            return new Processed<>(name, null, String.valueOf(e.getMessage()));
        }
    }

    private <T> T derived(Function<Raster, T> function) {
        return encoded().decode(List.of(), picture -> function.apply(picture.raster()));
    }

    private EncodedImage encoded() {
        return new EncodedImage(name, bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Image that && name.equals(that.name) && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return name.hashCode() * 31 + Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return "Image[" + name + ", " + bytes.length + " bytes]";
    }
}
