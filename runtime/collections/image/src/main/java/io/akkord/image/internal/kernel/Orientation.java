package io.akkord.image.internal.kernel;

import io.akkord.image.internal.format.ByteInput;
import io.akkord.image.internal.format.Exif;
import io.akkord.image.internal.format.TiffTags;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.ImageStep.Flip;
import io.akkord.image.raster.ImageStep.Turn;
import java.io.IOException;
import java.util.List;
import javax.imageio.stream.ImageInputStream;

/** How an image lies in its file: cameras write what their sensor has, and beside it how they were held. In the order of EXIF. */
public enum Orientation {
    UPRIGHT(false, false),
    MIRRORED(true, false, new Flip(false)),
    HALF_TURNED(true, true, new Turn(2)),
    UPSIDE_DOWN(false, true, new Flip(true)),
    TRANSPOSED(false, false, new Turn(1), new Flip(false)),
    LEFT(false, true, new Turn(1)),
    TRANSPOSED_HALF_TURNED(true, true, new Turn(-1), new Flip(false)),
    RIGHT(true, false, new Turn(-1));

    private static final Orientation[] ALL = values();

    private final boolean beginsAtTheRight;
    private final boolean beginsBelow;
    private final List<ImageStep> steps;

    Orientation(boolean beginsAtTheRight, boolean beginsBelow, ImageStep... steps) {
        this.beginsAtTheRight = beginsAtTheRight;
        this.beginsBelow = beginsBelow;
        this.steps = List.of(steps);
    }

    /** What sets it upright. */
    public List<ImageStep> steps() {
        return steps;
    }

    /** Whether the first pixel that people see is in the last column of the file. */
    public boolean beginsAtTheRight() {
        return beginsAtTheRight;
    }

    /** Whether the first pixel that people see is in the last row of the file. */
    public boolean beginsBelow() {
        return beginsBelow;
    }

    /** Whether its rows are columns of what people see. */
    public boolean isOnItsSide() {
        return ordinal() >= TRANSPOSED.ordinal();
    }

    /** Of a number as EXIF and TIFF have it; what is none of theirs is ignored, as everybody does. */
    static Orientation of(int number) {
        return number >= 1 && number <= ALL.length ? ALL[number - 1] : UPRIGHT;
    }

    /** Of an image file in any format; one that says nothing, or damaged things, is upright. */
    public static Orientation of(ImageInputStream in) {
        try {
            return Exif.read(in)
                    .map(tags -> of(tags.get(TiffTags.ORIENTATION, 1)))
                    .orElse(UPRIGHT);
        } catch (IOException | RuntimeException e) {
            return UPRIGHT;
        }
    }

    /** Sets upright what was just decoded, and closes it if that fails. */
    static Picture upright(Picture stored, byte[] encoded) {
        Picture picture = stored;
        try {
            for (ImageStep step : of(new ByteInput(encoded)).steps) {
                picture = picture.apply(step);
            }
            return picture;
        } catch (RuntimeException e) {
            picture.close();
            throw e;
        }
    }
}
