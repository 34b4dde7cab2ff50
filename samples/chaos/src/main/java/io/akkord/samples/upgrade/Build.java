package io.akkord.samples.upgrade;

import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.Launcher;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;

/**
 * One of the two builds.
 *
 * @param name {@code former} or {@code newer}, in messages and in the names of graphs and logs
 */
record Build(String name, Launcher launcher) {

    /** A command whose messages are appended to a log; its data are dropped. */
    ProcessBuilder command(List<String> arguments, Path log) {
        return launcher.command(JvmFlags.QUICK, arguments)
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.appendTo(log.toFile()));
    }

    @Override
    public String toString() {
        return "the " + name + " build";
    }
}
