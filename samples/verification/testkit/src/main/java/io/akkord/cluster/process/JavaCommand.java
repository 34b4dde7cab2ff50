package io.akkord.cluster.process;

import java.util.ArrayList;
import java.util.List;

/** Commands that start a program with this JVM's class path, as quickly as nodes start. */
public final class JavaCommand {

    private JavaCommand() {}

    /**
     * Returns a command that the caller may change further.
     *
     * @param words options of the JVM if any, then the main class or source file, then its arguments
     */
    public static ProcessBuilder of(String... words) {
        List<String> command = new ArrayList<>(List.of(NodeProcess.JAVA));
        command.addAll(JvmFlags.QUICK.complete());
        command.addAll(ClassArchive.options());
        command.addAll(List.of(words));
        return new ProcessBuilder(command);
    }
}
