package io.akkord.image.internal.kernel;

import io.akkord.image.internal.format.ImageFormat;
import io.akkord.image.internal.format.ImageHeader;

/**
 * Describes how a file is decoded.
 *
 * @param mostPixels an image that would have more pixels is refused by its header, before anything is unpacked
 * @param keepsDepth whether grey and RGB samples of more than 8 bits in a PNG or TIFF file are read as 16 bits;
 *     otherwise their upper 8 bits are kept
 * @param reduction 1, 2, 4 or 8, by which the sides of a JPEG are divided, rounding up; other formats ignore it
 * @param layers what becomes of transparency and further pages
 */
public record Decoding(long mostPixels, boolean keepsDepth, int reduction, Layers layers) {

    /** The largest reduction, at which a JPEG decoder computes one pixel per block. */
    public static final int MOST_REDUCTION = 8;

    /** Creates the settings, requiring a reduction that all kernels have. */
    public Decoding {
        if (Integer.bitCount(reduction) != 1 || reduction < 1 || reduction > MOST_REDUCTION) {
            throw new IllegalArgumentException("the reduction is " + reduction + "; use 1, 2, 4 or 8");
        }
    }

    /** Reads the header of a file, and refuses the file if the decoded image would exceed the limit. */
    ImageHeader check(String name, byte[] encoded) {
        ImageHeader header = ImageHeader.check(name, encoded, Long.MAX_VALUE);
        header.requireAtMost(name, mostPixels, reductionOf(header));
        return header;
    }

    int reductionOf(ImageHeader header) {
        return header.format() == ImageFormat.JPEG ? reduction : 1;
    }
}
