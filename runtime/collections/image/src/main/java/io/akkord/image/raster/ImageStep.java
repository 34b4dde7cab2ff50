package io.akkord.image.raster;

/**
 * Describes one image-to-image step of a pipeline. Coordinates are measured in pixels from the top left corner.
 * Constructors throw an {@link IllegalArgumentException} for invalid parameters.
 *
 * <p>Steps keep the 8 or 16 bits per sample of an image, except that thresholds, {@link Canny}, {@link EightBits} and
 * {@link RescaleIntensity} always produce 8 bits. Parameters use a scale from 0 (black) to 255 (white) at either depth,
 * so one level equals 257 values of a 16-bit image. Only {@link RescaleIntensity} takes the image's own values.
 *
 * <pre>{@code
 * ImageBag edges = Images.files("photos").with(new ImageStep.Blur(1.5), new ImageStep.Canny(50, 150));
 * }</pre>
 */
public sealed interface ImageStep {

    /** Selects the interpolation method for resizing. */
    enum Filter {
        /** Uses the nearest pixel, which is fast and preserves label values. */
        NEAREST,
        /** Interpolates bilinearly between the four nearest pixels. */
        LINEAR,
        /** Interpolates bicubically between the sixteen nearest pixels. */
        CUBIC,
        /** Averages the area that each new pixel covers, which is best for shrinking. */
        AREA,
        /** Applies a Lanczos filter over 8 x 8 pixels. */
        LANCZOS
    }

    /** Selects the meaning of the three channels of a color image. */
    enum ColourSpace {
        /** Represents red, green and blue. */
        RGB,
        /** Represents hue, saturation and value. */
        HSV,
        /** Represents CIELAB lightness and its two color axes. */
        LAB,
        /** Represents luma, red-difference chroma and blue-difference chroma. */
        YCRCB
    }

    /**
     * Multiplies every pixel value by a factor.
     *
     * @param factor the multiplier, where 1 leaves the image unchanged
     */
    record Brightness(double factor) implements ImageStep {
        /** Creates a step, requiring a finite, non-negative factor. */
        public Brightness {
            require(
                    factor >= 0 && factor <= Double.MAX_VALUE,
                    "brightness factor",
                    factor,
                    "a finite number of 0 or more");
        }
    }

    /**
     * Scales the distance of every pixel value from middle gray (128).
     *
     * @param factor the multiplier, where 1 leaves the image unchanged
     */
    record Contrast(double factor) implements ImageStep {
        /** Creates a step, requiring a finite, non-negative factor. */
        public Contrast {
            require(
                    factor >= 0 && factor <= Double.MAX_VALUE,
                    "contrast factor",
                    factor,
                    "a finite number of 0 or more");
        }
    }

    /** Converts an image to one grayscale channel as {@code 0.299 red + 0.587 green + 0.114 blue}. */
    record Grey() implements ImageStep {}

    /**
     * Converts an RGB image to another color space, with OpenCV's scaling of the channels to bytes. With 16 bits, the
     * channels are the same fractions of white.
     *
     * @param to the target color space
     */
    record Convert(ColourSpace to) implements ImageStep {}

    /**
     * Resizes the entire image without preserving its aspect ratio.
     *
     * @param width the new width in pixels
     * @param height the new height in pixels
     * @param filter the interpolation method
     */
    record Resize(int width, int height, Filter filter) implements ImageStep {
        /** Creates a step, requiring a positive width and height. */
        public Resize {
            requireSize(width, height);
        }
    }

    /**
     * Extracts a rectangle, which must lie within the image.
     *
     * @param x the leftmost column
     * @param y the top row
     * @param width the width in pixels
     * @param height the height in pixels
     */
    record Crop(int x, int y, int width, int height) implements ImageStep {
        /** Creates a step, requiring non-negative coordinates and a positive size. */
        public Crop {
            requireSize(width, height);
            require(x >= 0 && y >= 0, "left or top edge of the crop", Math.min(x, y), "0 or more");
        }
    }

    /**
     * Rotates an image clockwise by a multiple of 90 degrees.
     *
     * @param quarters the number of quarter turns
     */
    record Turn(int quarters) implements ImageStep {}

    /**
     * Rotates an image around its center, preserving its size and filling uncovered areas with black.
     *
     * @param degrees the clockwise angle
     */
    record Rotate(double degrees) implements ImageStep {
        /** Creates a step, requiring a finite angle. */
        public Rotate {
            require(Math.abs(degrees) <= Double.MAX_VALUE, "angle", degrees, "a finite number");
        }
    }

    /**
     * Mirrors an image.
     *
     * @param upsideDown true to swap top and bottom, or false to swap left and right
     */
    record Flip(boolean upsideDown) implements ImageStep {}

    /**
     * Applies a Gaussian blur, mirroring the image at its edges.
     *
     * @param sigma the standard deviation in pixels
     */
    record Blur(double sigma) implements ImageStep {
        /** Creates a step, requiring a sigma greater than 0 and at most 500. */
        public Blur {
            require(sigma > 0 && sigma <= MOST_SIGMA, "sigma", sigma, "a number above 0, up to " + MOST_SIGMA);
        }
    }

    /**
     * Replaces each pixel with the median of the surrounding square.
     *
     * @param radius the number of pixels on each side of the center
     */
    record Median(int radius) implements ImageStep {
        /** Creates a step, requiring a radius from 1 to 127. */
        public Median {
            require(radius >= 1 && radius <= MOST_RADIUS, "radius", radius, "1 to " + MOST_RADIUS);
        }
    }

    /**
     * Sharpens an image with an unsharp mask.
     *
     * @param amount the multiple of the difference from the blurred image that is added
     * @param sigma the standard deviation of the blur in pixels
     */
    record Sharpen(double amount, double sigma) implements ImageStep {
        /** Creates a step, requiring a finite, non-negative amount and a sigma greater than 0 and at most 500. */
        public Sharpen {
            require(amount >= 0 && amount <= Double.MAX_VALUE, "amount", amount, "a finite number of 0 or more");
            require(sigma > 0 && sigma <= MOST_SIGMA, "sigma", sigma, "a number above 0, up to " + MOST_SIGMA);
        }
    }

    /**
     * Converts an image to grayscale and then to black and white.
     *
     * @param level the highest gray value that becomes black
     */
    record Threshold(int level) implements ImageStep {
        /** Creates a step, requiring a level from 0 to 255. */
        public Threshold {
            require(
                    level >= 0 && level <= 255,
                    "level",
                    level,
                    "0 to 255, or for one value of a 16-bit image RescaleIntensity(value, value + 1)");
        }
    }

    /**
     * Converts an image to black and white at the gray level that best separates dark from light pixels (Otsu, 1979).
     */
    record Otsu() implements ImageStep {}

    /**
     * Converts an image to black and white by comparing each gray value with a local threshold.
     *
     * @param radius the radius of the square over which the local mean is computed
     * @param offset the amount subtracted from the mean; pixels above the result become white
     */
    record AdaptiveThreshold(int radius, double offset) implements ImageStep {
        /** Creates a step, requiring a radius from 1 to 127 and an offset from -255 to 255. */
        public AdaptiveThreshold {
            require(radius >= 1 && radius <= MOST_RADIUS, "radius", radius, "1 to " + MOST_RADIUS);
            require(Math.abs(offset) <= 255, "offset", offset, "-255 to 255");
        }
    }

    /**
     * Detects edges in the grayscale image and draws them as thin white lines on black (Canny, 1986).
     *
     * <p>The gradient magnitude is the L1 norm of a 3 x 3 Sobel filter. This step does not smooth the image, so apply a
     * {@link Blur} to noisy images first.
     *
     * @param low the magnitude above which a local maximum is an edge if it touches another edge
     * @param high the magnitude above which a local maximum is always an edge
     */
    record Canny(double low, double high) implements ImageStep {
        /** Creates a step, requiring finite thresholds with {@code 0 <= low <= high}. */
        public Canny {
            require(low >= 0 && low <= high, "lower threshold", low, "a number from 0 to the upper threshold, " + high);
            require(high <= Double.MAX_VALUE, "upper threshold", high, "a finite number");
        }
    }

    /**
     * Maps a range of pixel values linearly to 0 to 255, and produces an image with 8 bits per sample. Values outside
     * the range become black or white. For example, a camera that stores 12-bit values in 16 bits has the range from 0
     * to 4095. The step fails for an 8-bit image if the range ends above 255.
     *
     * @param low the {@linkplain Raster#value(int, int, int) value} that becomes black
     * @param high the value that becomes white
     */
    record RescaleIntensity(int low, int high) implements ImageStep {
        /** Creates a step, requiring {@code 0 <= low < high <= 65535}. */
        public RescaleIntensity {
            require(high >= 1 && high <= 65_535, "upper end of the range", high, "1 to 65535");
            require(low >= 0 && low < high, "lower end of the range", low, "0 to " + (high - 1));
        }
    }

    /** Keeps the upper 8 bits of an image with 16 bits per sample, and leaves other images unchanged. */
    record EightBits() implements ImageStep {}

    /**
     * Places an image on a background. Without this step, an image with transparent pixels is refused. It also drops the
     * further channels of a TIFF file. Only {@link FirstPage} may come before it.
     *
     * @param rgb the color of the background, such as {@code 0xffffff} for white; a grayscale image takes its gray level
     */
    record Flatten(int rgb) implements ImageStep {
        /** Creates a step, requiring a color from 0 to {@code 0xffffff}. */
        public Flatten {
            require(rgb >= 0 && rgb <= 0xffffff, "color", rgb, "0 to 0xffffff");
        }
    }

    /**
     * Takes the first page or frame of a file. Without this step, a file with several is refused. Only {@link Flatten} may
     * come before it.
     */
    record FirstPage() implements ImageStep {}

    /** Specifies the maximum standard deviation of a Gaussian filter, in pixels. */
    double MOST_SIGMA = 500;

    /** Specifies the maximum radius of a square filter, in pixels. */
    int MOST_RADIUS = 127;

    private static void requireSize(int width, int height) {
        require(width >= 1, "width", width, "1 or more");
        require(height >= 1, "height", height, "1 or more");
    }

    private static void require(boolean holds, String what, Object value, String instead) {
        if (!holds) {
            throw new IllegalArgumentException("the " + what + " is " + value + "; use " + instead);
        }
    }
}
