package io.akkord.cluster.jvm;

import io.akkord.api.SettingsException;
import java.util.List;

/** Java 24 and later warn of native libraries and of {@code sun.misc.Unsafe}, both of which Akkord's libraries use. */
public final class RestrictedAccess {

    private static final String ALLOW_UNSAFE = "--sun-misc-unsafe-memory-access=allow";
    private static final int FIRST_THAT_CAN_DENY = 23;
    private static final int FIRST_THAT_WARNS = 24;

    private RestrictedAccess() {}

    /** The options with which a child process of this JVM's version prints no such warning. */
    public static List<String> options() {
        return Runtime.version().feature() < FIRST_THAT_WARNS
                ? List.of()
                : List.of("--enable-native-access=ALL-UNNAMED", ALLOW_UNSAFE);
    }

    /** @throws SettingsException if the JVM denies Akka the use of {@code sun.misc.Unsafe} */
    public static void requireUnsafe() {
        if (Runtime.version().feature() < FIRST_THAT_CAN_DENY) {
            return;
        }
        try {
            Class.forName("akka.util.Unsafe");
        } catch (ClassNotFoundException | LinkageError denied) {
            throw new SettingsException("this JVM denies the use of sun.misc.Unsafe, which Akka needs. Start Java with "
                    + ALLOW_UNSAFE + ", or use Akkord.inline(), which runs without Akka");
        }
    }
}
