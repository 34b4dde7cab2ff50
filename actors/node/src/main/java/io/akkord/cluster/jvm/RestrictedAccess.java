package io.akkord.cluster.jvm;

import io.akkord.api.SettingsException;
import java.util.List;

/** The JVM warns of native libraries and of {@code sun.misc.Unsafe}, both of which Akkord's libraries use. */
public final class RestrictedAccess {

    private static final String ALLOW_UNSAFE = "--sun-misc-unsafe-memory-access=allow";

    private RestrictedAccess() {}

    /** The options with which a child process prints no such warning. */
    public static List<String> options() {
        return List.of("--enable-native-access=ALL-UNNAMED", ALLOW_UNSAFE);
    }

    /** @throws SettingsException if the JVM denies Akka the use of {@code sun.misc.Unsafe} */
    public static void requireUnsafe() {
        try {
            Class.forName("akka.util.Unsafe");
        } catch (ClassNotFoundException | LinkageError denied) {
            throw new SettingsException("this JVM denies the use of sun.misc.Unsafe, which Akka needs. Start Java with "
                    + ALLOW_UNSAFE + ", or use Akkord.inline(), which runs without Akka");
        }
    }
}
