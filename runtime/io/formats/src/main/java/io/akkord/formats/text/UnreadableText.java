package io.akkord.formats.text;

import java.io.IOException;

/** A file is not text, or needs an encoding that is not given. Each collection reports this with an exception of its own. */
public final class UnreadableText extends IOException {

    private final boolean needsEncoding;

    /** @param cause words that follow the name of the file */
    UnreadableText(String cause, boolean needsEncoding) {
        super(cause);
        this.needsEncoding = needsEncoding;
    }

    /** @param encodingAdvice how a user of the collection names an encoding, beginning with a semicolon */
    public String describe(String file, String encodingAdvice) {
        return file + " " + getMessage() + (needsEncoding ? encodingAdvice : "");
    }
}
