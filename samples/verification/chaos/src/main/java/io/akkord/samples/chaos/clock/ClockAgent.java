package io.akkord.samples.chaos.clock;

import io.akkord.samples.chaos.clock.CallRedirection.Method;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets every class of a JVM, those of the JDK included, read wall time from {@link ShiftedClock}, and all but the JDK's monotonic
 * time too: what the JDK waits for, the kernel counts.
 */
public final class ClockAgent implements ClassFileTransformer {

    private static final String SHIFTED = "io/akkord/samples/chaos/clock/ShiftedClock";

    private static final CallRedirection WALL_TIME = new CallRedirection(
            Set.of(
                    new Method("java/lang/System", "currentTimeMillis"),
                    new Method("jdk/internal/misc/VM", "getNanoTimeAdjustment")),
            SHIFTED);

    private static final CallRedirection ALL_TIME = new CallRedirection(
            Set.of(new Method("java/lang/System", "currentTimeMillis"), new Method("java/lang/System", "nanoTime")),
            SHIFTED);

    /** Called by the JVM before the program's own main; the argument is the directory of the files with shifts. */
    public static void premain(String directory, Instrumentation jvm) throws UnmodifiableClassException, IOException {
        ShiftedClock.follow(
                Path.of(directory, Long.toString(ProcessHandle.current().pid())));
        // What a redirection needs must be loaded first, or it would be needed to load itself.
        try (InputStream sample = Object.class.getResourceAsStream("/java/time/Clock.class")) {
            WALL_TIME.apply(Objects.requireNonNull(sample).readAllBytes());
        }
        jvm.addTransformer(new ClockAgent(), true);
        Class<?>[] loaded = Arrays.stream(jvm.getAllLoadedClasses())
                .filter(jvm::isModifiableClass)
                .filter(each -> each.getName().startsWith("java.time.") || each == java.util.Date.class)
                .toArray(Class<?>[]::new);
        jvm.retransformClasses(loaded);
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] bytes) {
        boolean isOfAgent = name != null && (name.equals(SHIFTED) || name.contains("/classfile/"));
        return isOfAgent ? null : (loader == null ? WALL_TIME : ALL_TIME).apply(bytes);
    }
}
