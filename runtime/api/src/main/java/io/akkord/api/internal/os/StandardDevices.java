package io.akkord.api.internal.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells of each standard stream whether a person is at it. {@link System#console} knows only whether one is at both. */
public final class StandardDevices {

    private static final int TYPE = 0xf000;
    private static final int CHARACTER_DEVICE = 0x2000;

    private StandardDevices() {}

    public static boolean isInputATerminal() {
        return isTerminal(Path.of("/dev/stdin"));
    }

    public static boolean isOutputATerminal() {
        return isTerminal(Path.of("/dev/stdout"));
    }

    @SuppressWarnings("SystemConsoleNull") // only where there is no better way
    private static boolean isTerminal(Path stream) {
        try {
            return ((Integer) Files.getAttribute(stream, "unix:mode") & TYPE) == CHARACTER_DEVICE
                    && !Files.isSameFile(stream, Path.of("/dev/null"));
        } catch (IOException | UnsupportedOperationException notUnix) {
            return System.console() != null;
        }
    }
}
