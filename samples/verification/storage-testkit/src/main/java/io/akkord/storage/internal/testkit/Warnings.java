package io.akkord.storage.internal.testkit;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Collects the warnings that the collections and the storage log while something runs. */
public final class Warnings {
    private Warnings() {}

    public static String during(ThrowingCallable work) {
        Logger logger = Logger.getLogger("io.akkord");
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(text, new SimpleFormatter());
        handler.setLevel(Level.WARNING);
        logger.addHandler(handler);
        try {
            assertThatCode(work).doesNotThrowAnyException();
        } finally {
            logger.removeHandler(handler);
            handler.close();
        }
        return text.toString(Charset.defaultCharset());
    }
}
