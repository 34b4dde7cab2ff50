package io.akkord.execution.value.type;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** Warns about a class or one of its members, but only the first time. */
public final class Notices {
    /** The names of members may come from stored bytes, which must not fill the heap or the log. */
    private static final int MOST_PER_CLASS = 256;

    private static final ClassValue<Set<String>> GIVEN = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
            return ConcurrentHashMap.newKeySet();
        }
    };

    private Notices() {}

    /** @param subject tells the warnings about one class apart */
    public static void once(Class<?> type, String subject, Supplier<String> text) {
        Set<String> given = GIVEN.get(type);
        if (!given.contains(subject) && given.size() < MOST_PER_CLASS && given.add(subject)) {
            LoggerFactory.getLogger("io.akkord.execution.value.ValueCodec").warn("{}", text.get());
        }
    }
}
