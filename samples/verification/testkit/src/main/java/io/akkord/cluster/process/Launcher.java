package io.akkord.cluster.process;

import io.akkord.api.SettingsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The script {@code akkord} of a checkout or an installation, which may be of another release than this JVM.
 *
 * @param script becomes Java, as {@code exec} does, with the options in {@code AKKORD_JAVA_OPTS}
 */
public record Launcher(Path script) {

    /**
     * Finds it.
     *
     * @param place the script itself, a checkout, or an installation
     * @throws SettingsException if it is none of these
     */
    public static Launcher at(Path place) {
        return Stream.of(place, place.resolve("akkord"), place.resolve("bin").resolve("akkord"))
                .filter(script -> Files.isRegularFile(script) && Files.isExecutable(script))
                .findFirst()
                .map(script -> new Launcher(script.toAbsolutePath().normalize()))
                .orElseThrow(() -> new SettingsException("there is no launcher at " + place
                        + "; name the script akkord, a checkout that has it, or an installation that has bin/akkord"));
    }

    /** A command that logs as nodes do. A checkout is run as it was last built. */
    public ProcessBuilder command(JvmFlags flags, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(script.toString()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("AKKORD_JAVA_OPTS", String.join(" ", flags.flags()));
        builder.environment().put("AKKORD_NO_BUILD", "1");
        builder.environment().putIfAbsent("AKKORD_LOG", "INFO");
        return builder;
    }
}
