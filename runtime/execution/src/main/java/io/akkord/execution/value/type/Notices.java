package io.akkord.execution.value.type;

import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/** Warns about the values of a class, but only the first time. */
public final class Notices {

    private static final ClassValue<AtomicBoolean> GIVEN = new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
            return new AtomicBoolean();
        }
    };

    private Notices() {}

    public static void once(Class<?> type, String text) {
        if (!GIVEN.get(type).getAndSet(true)) {
            LoggerFactory.getLogger("io.akkord.execution.value.ValueCodec").warn("{}", text);
        }
    }
}
