package io.akkord.image.raster;

/**
 * Describes a labeled rectangle in an image, such as an object that a detector has found. Coordinates are measured in
 * pixels from the top left corner of the upright image.
 *
 * @param label the class of the object
 * @param score the confidence of the detector, from 0 to 1
 * @param x the left edge
 * @param y the top edge
 * @param width the width, which is not negative
 * @param height the height, which is not negative
 */
public record Box(String label, double score, double x, double y, double width, double height) {

    /** Creates a box, requiring finite numbers and sides of 0 or more. */
    public Box {
        if (!Double.isFinite(score + x + y + width + height) || width < 0 || height < 0) {
            throw new IllegalArgumentException("a box at " + x + ", " + y + " has the size " + width + " x " + height
                    + " and the score " + score + "; give finite numbers, and sides of 0 or more");
        }
    }

    /** Creates a box from its center and size. */
    public static Box centred(String label, double score, double x, double y, double width, double height) {
        return new Box(label, score, x - width / 2, y - height / 2, width, height);
    }

    /** Returns a box with the same center, whose sides are multiplied by a factor. */
    public Box scaled(double factor) {
        return centred(label, score, x + width / 2, y + height / 2, width * factor, height * factor);
    }

    /** Returns the area that two boxes share, divided by the area of their union. The result ranges from 0 to 1. */
    public double intersectionOverUnion(Box other) {
        double shared = Math.max(0, Math.min(x + width, other.x + other.width) - Math.max(x, other.x))
                * Math.max(0, Math.min(y + height, other.y + other.height) - Math.max(y, other.y));
        return shared == 0 ? 0 : shared / (width * height + other.width * other.height - shared);
    }
}
