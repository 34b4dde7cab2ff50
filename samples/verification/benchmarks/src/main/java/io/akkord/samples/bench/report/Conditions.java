package io.akkord.samples.bench.report;

import com.sun.management.OperatingSystemMXBean;
import io.akkord.api.SettingsException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What is measured and where. It is read once, because the build stays the same if the checkout moves on. */
record Conditions(Path checkout, String commit, String machine) {

    private static final String MODEL = "Model name:";

    static Conditions of(Path checkout) {
        return new Conditions(checkout, commit(checkout), machine(checkout));
    }

    /** The two files that the report writes do not count as changes. */
    private static String commit(Path checkout) {
        List<String> status =
                List.of("git", "status", "--porcelain", "--", ":!" + Pages.PERFORMANCE, ":!" + Pages.README);
        boolean isClean = output(checkout, status).filter(String::isEmpty).isPresent();
        return output(checkout, List.of("git", "rev-parse", "--short=9", "HEAD"))
                .map(hash -> "commit " + hash + (isClean ? "" : " with uncommitted changes"))
                .orElse("an unknown commit");
    }

    private static String machine(Path checkout) {
        String processor = output(checkout, List.of("lscpu")).stream()
                .flatMap(String::lines)
                .map(String::strip)
                .filter(line -> line.startsWith(MODEL))
                .map(line -> line.substring(MODEL.length()).strip())
                .findFirst()
                .orElse(System.getProperty("os.arch", "an unknown processor"));
        return String.format(
                Locale.ROOT,
                "%s, %d cores, %.0f GiB of memory, Java %s",
                processor,
                Runtime.getRuntime().availableProcessors(),
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize()
                        / (double) (1 << 30),
                System.getProperty("java.version"));
    }

    /**
     * Returns a sentence with the versions of Python modules, or nothing if there are none.
     *
     * @throws SettingsException if one is missing
     */
    String versions(String python, List<String> modules) {
        if (modules.isEmpty()) {
            return "";
        }
        List<String> command = new ArrayList<>(List.of(python, "samples/verification/benchmarks/peers/versions.py"));
        command.addAll(modules);
        return output(checkout, command)
                .map(versions -> "\nThe comparison used " + versions + ".")
                .orElseThrow(
                        () -> new SettingsException(
                                python + " cannot import " + String.join(", ", modules)
                                        + "; give --python the environment that samples/verification/benchmarks/peers/README.md describes"));
    }

    String describe(DoubleSummaryStatistics load) {
        String range = load.getMin() < 0
                ? "unknown"
                : String.format(Locale.ROOT, "%.1f to %.1f", load.getMin(), load.getMax());
        return "Measured on " + LocalDate.now(ZoneOffset.UTC) + " at " + commit + ". The load average was " + range
                + ".\nMachine: " + machine + ".";
    }

    /** Returns what a program prints, or nothing if it is missing or fails. */
    private static Optional<String> output(Path checkout, List<String> command) {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(checkout.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("LC_ALL", "C");
        try {
            Process process = builder.start();
            String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return process.onExit().join().exitValue() == 0 ? Optional.of(text.strip()) : Optional.empty();
        } catch (IOException missing) {
            return Optional.empty();
        }
    }
}
