package io.akkord.learn;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;

/** Collects what the library logs while something runs. */
public final class Warnings {
    private Warnings() {}

    public static String during(Runnable work) {
        Logger logger = Logger.getLogger("io.akkord");
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(text, new SimpleFormatter());
        logger.addHandler(handler);
        try {
            work.run();
        } finally {
            logger.removeHandler(handler);
            handler.close();
        }
        return text.toString(Charset.defaultCharset());
    }
}
