package io.akkord.image.raster;

import io.akkord.api.AkkordException;

/** Reports that an image could not be read, processed or written. The message identifies the image and the cause. */
public final class ImageException extends AkkordException {

    private static final long serialVersionUID = 1;

    /** Creates an exception with the given message. */
    public ImageException(String message) {
        super(message);
    }

    /** Creates an exception with the given message and cause. */
    public ImageException(String message, Throwable cause) {
        super(message, cause);
    }
}
