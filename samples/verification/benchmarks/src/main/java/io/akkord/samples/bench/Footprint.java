package io.akkord.samples.bench;

import io.akkord.api.AkkordException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Measures the heap and the threads of a JVM with the JDK's {@code jcmd}, and throws an {@link AkkordException} if that does not answer. */
final class Footprint {

    private static final Pattern TOTAL = Pattern.compile("(?m)^Total\\s+\\d+\\s+(\\d+)");
    private static final Pattern JAVA_THREAD = Pattern.compile("(?m)^\".*\" #\\d+ ");

    private Footprint() {}

    /** Returns how much of the heap is in use after a full collection. */
    static long liveBytes(long pid) throws IOException, InterruptedException {
        return Long.parseLong(ask(pid, "GC.class_histogram", TOTAL).getFirst().group(1));
    }

    static int threads(long pid) throws IOException, InterruptedException {
        return ask(pid, "Thread.print", JAVA_THREAD).size();
    }

    private static List<MatchResult> ask(long pid, String command, Pattern wanted)
            throws IOException, InterruptedException {
        String answer = run(pid, command);
        List<MatchResult> found = wanted.matcher(answer).results().toList();
        if (found.isEmpty()) {
            throw new AkkordException("jcmd does not answer " + command + " for process " + pid + ", but says: "
                    + answer.lines().findFirst().orElse("nothing") + ". A JDK of the same user is needed");
        }
        return found;
    }

    /** A JVM is stopped while it writes its answer, so it would wait forever for itself to read a pipe. */
    private static String run(long pid, String command) throws IOException, InterruptedException {
        Path output = Files.createTempFile("jcmd-", ".txt");
        try {
            new ProcessBuilder(jcmd(), Long.toString(pid), command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start()
                    .waitFor();
            return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
        } finally {
            Files.delete(output);
        }
    }

    private static String jcmd() {
        return Path.of(System.getProperty("java.home", ""), "bin", "jcmd").toString();
    }
}
