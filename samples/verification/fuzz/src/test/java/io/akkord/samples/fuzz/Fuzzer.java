package io.akkord.samples.fuzz;

import io.akkord.actors.connection.MessagesFuzzTarget;
import io.akkord.execution.transfer.TransferFuzzTarget;
import io.akkord.execution.value.ValuesFuzzTarget;
import io.akkord.persistence.chain.JournalFuzzTarget;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/** Runs Jazzer on one target, in a JVM of its own. Jazzer calls the static methods in that JVM. */
public enum Fuzzer {
    VALUES(ValuesFuzzTarget::new),
    JOURNAL(JournalFuzzTarget::new),
    SEGMENTS(SegmentsFuzzTarget::new),
    SNAPSHOTS(SnapshotsFuzzTarget::new),
    MESSAGES(MessagesFuzzTarget::new),
    TRANSFER(TransferFuzzTarget::new),
    JSON(JsonFuzzTarget::new),
    TIMES(TimesFuzzTarget::new),
    CRON(CronFuzzTarget::new),
    AVRO(AvroFuzzTarget::new),
    ONNX(OnnxFuzzTarget::new);

    static final Duration TIME_FOR_AN_INPUT = Duration.ofSeconds(10);
    private static final int MOST_INPUT_BYTES = 16 * 1024;

    /** The fuzzer looks for inputs that reach new branches in these packages. */
    private static final List<String> INSTRUMENTED =
            List.of("io.akkord.**", "com.fasterxml.jackson.**", "org.apache.avro.**");

    /** A stored value may be a pattern, so compiling one from the input is no finding. */
    private static final String UNWANTED_CHECK = "com.code_intelligence.jazzer.sanitizers.RegexInjection";

    private static FuzzTarget running;

    private final Callable<FuzzTarget> factory;

    Fuzzer(Callable<FuzzTarget> factory) {
        this.factory = factory;
    }

    FuzzTarget newTarget() throws Exception {
        return factory.call();
    }

    /** Returns the folder in which Jazzer leaves each input that was a finding. */
    Path findings() throws IOException {
        return folder("findings");
    }

    Path log() throws IOException {
        return folder("").resolve("jazzer.log");
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectories(Path.of("target", "fuzz", toString(), name));
    }

    /** Returns the exit code, which is 0 if there was no finding. A run continues with the inputs that earlier runs have kept. */
    int run(List<byte[]> seeds, long seconds) throws IOException, InterruptedException {
        Path corpus = folder("corpus");
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(corpus.resolve("seed-" + i), seeds.get(i));
        }
        Process jazzer = new ProcessBuilder(command(corpus, seconds))
                .redirectErrorStream(true)
                .redirectOutput(log().toFile())
                .start();
        try {
            return jazzer.waitFor();
        } finally {
            jazzer.destroyForcibly();
        }
    }

    private List<String> command(Path corpus, long seconds) throws IOException {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + Runtime.getRuntime().maxMemory() / 1024 + "k",
                "-XX:+UseSerialGC",
                "-XX:-OmitStackTraceInFastThrow",
                "-Djdk.net.hosts.file=" + System.getProperty("jdk.net.hosts.file"),
                "-cp",
                System.getProperty("java.class.path"),
                "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + Fuzzer.class.getName(),
                "--target_args=" + name(),
                "--instrumentation_includes=" + String.join(File.pathSeparator, INSTRUMENTED),
                "--disabled_hooks=" + UNWANTED_CHECK,
                "--reproducer_path=" + folder(""),
                "-artifact_prefix=" + findings() + "/",
                "-max_total_time=" + seconds,
                "-timeout=" + TIME_FOR_AN_INPUT.toSeconds(),
                "-report_slow_units=" + 2 * TIME_FOR_AN_INPUT.toSeconds(),
                "-max_len=" + MOST_INPUT_BYTES,
                corpus.toString());
    }

    public static void fuzzerInitialize(String[] arguments) throws Exception {
        running = valueOf(arguments[0]).newTarget();
        // Loading and instrumenting classes must not count as the time of an input.
        for (byte[] seed : running.seeds()) {
            running.accepts(seed);
        }
    }

    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        if (input.length > 0) {
            running.accepts(input);
        }
    }

    public static void fuzzerTearDown() throws IOException {
        running.close();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
