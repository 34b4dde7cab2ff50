package io.akkord.learn.internal.image;

import io.akkord.learn.data.ImagePreprocessing;

/**
 * Says where an image lies in the input of a network. A cropped image begins at a negative position.
 *
 * @param imageWidth the width of the original image
 * @param width the width of the resized image, in pixels of the input
 */
public record Placement(int imageWidth, int imageHeight, long left, long top, long width, long height) {

    static Placement of(int imageWidth, int imageHeight, ImagePreprocessing input) {
        long width = input.width();
        long height = input.height();
        if (input.shorterSide() > 0) {
            int shorter = Math.min(imageWidth, imageHeight);
            width = (long) input.shorterSide() * imageWidth / shorter;
            height = (long) input.shorterSide() * imageHeight / shorter;
            long left = (long) Math.rint((input.width() - width) / 2.0);
            long top = (long) Math.rint((input.height() - height) / 2.0);
            return new Placement(imageWidth, imageHeight, left, top, width, height);
        }
        if (input.letterbox().isPresent()) {
            double scale = Math.min((double) width / imageWidth, (double) height / imageHeight);
            width = Math.max(1, (long) Math.rint(imageWidth * scale));
            height = Math.max(1, (long) Math.rint(imageHeight * scale));
        }
        boolean isCentred = input.letterbox()
                .filter(ImagePreprocessing.Letterbox::isCentred)
                .isPresent();
        long left = isCentred ? (input.width() - width) / 2 : 0;
        long top = isCentred ? (input.height() - height) / 2 : 0;
        return new Placement(imageWidth, imageHeight, left, top, width, height);
    }

    /** Converts a horizontal position in the input to one in the image, to which it is clipped. */
    public double imageX(double inputX) {
        return Math.max(0, Math.min(imageWidth, (inputX - left) * imageWidth / width));
    }

    public double imageY(double inputY) {
        return Math.max(0, Math.min(imageHeight, (inputY - top) * imageHeight / height));
    }

    public double inputX(double imageX) {
        return left + imageX * width / imageWidth;
    }

    public double inputY(double imageY) {
        return top + imageY * height / imageHeight;
    }
}
