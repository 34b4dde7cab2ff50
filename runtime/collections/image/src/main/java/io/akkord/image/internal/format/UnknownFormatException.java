package io.akkord.image.internal.format;

import java.io.IOException;

/** A file is whole, but in a format that nothing here reads. */
public final class UnknownFormatException extends IOException {

    private static final long serialVersionUID = 1;

    public UnknownFormatException(String message) {
        super(message);
    }
}
