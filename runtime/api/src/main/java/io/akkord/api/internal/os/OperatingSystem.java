package io.akkord.api.internal.os;

import java.io.File;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the operating system and the account under which this process runs. */
public final class OperatingSystem {

    private static final String NAME = System.getProperty("os.name", "");

    public static final boolean IS_WINDOWS = NAME.startsWith("Windows");
    public static final boolean IS_LINUX = NAME.startsWith("Linux");
    public static final boolean IS_MAC = NAME.startsWith("Mac");

    private OperatingSystem() {}

    /** Returns whether Java can be started with transparent huge pages. */
    public static boolean hasHugePages() {
        return NAME.equals("Linux") && new File("/sys/kernel/mm/transparent_hugepage").isDirectory();
    }

    /** Returns the home directory. A user id without an account has none, and Java may then report a question mark. */
    public static Optional<Path> home() {
        return Stream.of(System.getProperty("user.home"), System.getenv("HOME"))
                .filter(Objects::nonNull)
                .filter(home -> !home.isEmpty() && !home.equals("?"))
                // Container engines give the root directory to such a user.
                .filter(home -> !home.equals("/") || new File(home).canWrite())
                .findFirst()
                .map(Path::of);
    }
}
