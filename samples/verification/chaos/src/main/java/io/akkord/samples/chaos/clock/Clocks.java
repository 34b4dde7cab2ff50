package io.akkord.samples.chaos.clock;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** The clocks of processes that were started with {@link #flag}. Not safe for use by several threads. */
public final class Clocks {

    private static final String JAR = "clock-agent.jar";
    private static final List<Class<?>> CLASSES =
            List.of(ClockAgent.class, ShiftedClock.class, CallRedirection.class, CallRedirection.Method.class);

    private final Path directory;

    /**
     * Writes the agent.
     *
     * @param directory for it and for what processes are told
     */
    public Clocks(Path directory) {
        this.directory = directory.toAbsolutePath();
        try {
            Files.createDirectories(this.directory);
            writeJar();
        } catch (IOException e) {
            throw new UncheckedIOException("the agent cannot be written to " + directory, e);
        }
    }

    private void writeJar() throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Premain-Class", ClockAgent.class.getName());
        attributes.putValue("Can-Retransform-Classes", "true");
        // The JDK's own classes call the clock: it has to be where they are looked for.
        attributes.putValue("Boot-Class-Path", JAR);
        try (OutputStream file = Files.newOutputStream(directory.resolve(JAR));
                JarOutputStream jar = new JarOutputStream(file, manifest)) {
            for (Class<?> each : CLASSES) {
                String name = each.getName().replace('.', '/') + ".class";
                jar.putNextEntry(new JarEntry(name));
                try (InputStream in = Objects.requireNonNull(Clocks.class.getResourceAsStream("/" + name))) {
                    in.transferTo(jar);
                }
                jar.closeEntry();
            }
        }
    }

    /** For the command line of a JVM whose clock is to be shifted. */
    public String flag() {
        return "-javaagent:" + directory.resolve(JAR) + "=" + directory;
    }

    /** Lets the wall clock of a process jump; 0 sets it right again. */
    public void shift(long pid, long millis) {
        shifts(pid).putLong(ShiftedClock.WALL, millis);
    }

    /** Takes so much from the monotonic clock of a process that is stopped, as if its machine had slept for so long. */
    public void sleep(long pid, Duration slept) {
        ByteBuffer shifts = shifts(pid);
        shifts.putLong(ShiftedClock.MONOTONIC, shifts.getLong(ShiftedClock.MONOTONIC) - slept.toNanos());
    }

    private ByteBuffer shifts(long pid) {
        try {
            return ShiftedClock.map(directory.resolve(Long.toString(pid)));
        } catch (IOException e) {
            throw new UncheckedIOException("the clocks of process " + pid + " cannot be shifted", e);
        }
    }
}
