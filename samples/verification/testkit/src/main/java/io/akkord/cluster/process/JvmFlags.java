package io.akkord.cluster.process;

import io.akkord.api.internal.os.OperatingSystem;
import io.akkord.cluster.jvm.RestrictedAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Flags of a node's JVM.
 *
 * @param flags as {@code java} takes them
 */
public record JvmFlags(List<String> flags) {

    /** Starts fast and stays small: for tests and short demonstrations. */
    public static final JvmFlags QUICK =
            new JvmFlags(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:MetaspaceSize=256m", "-Xmx512m"));

    /** The same without bytecode verification, which saves a quarter of the start. Only tests may use it. */
    public static final JvmFlags UNVERIFIED =
            QUICK.with("-XX:+UnlockDiagnosticVMOptions").with("-XX:-BytecodeVerificationRemote");

    /** Compiles fully: for benchmarks and long work. */
    public static final JvmFlags FULL = new JvmFlags(List.of("-XX:+UseParallelGC", "-Xmx2g"));

    /** The same with higher thresholds for the second compiler, as the launcher has them for nodes. */
    public static final JvmFlags AS_LAUNCHED = FULL.with("-XX:Tier4InvocationThreshold=200000")
            .with("-XX:Tier4MinInvocationThreshold=24000")
            .with("-XX:Tier4CompileThreshold=600000")
            .with("-XX:Tier4BackEdgeThreshold=400000");

    private static final List<String> EARLY_COMPILATION = List.of(
            "-XX:Tier3InvocationThreshold=32",
            "-XX:Tier3MinInvocationThreshold=16",
            "-XX:Tier3CompileThreshold=500",
            "-XX:Tier0InvokeNotifyFreqLog=5");

    public JvmFlags {
        flags = List.copyOf(flags);
    }

    /** If these flags are the launcher's, a coordinator also gets the earlier compilation that the launcher gives it. */
    public JvmFlags forCoordinator() {
        return flags.containsAll(AS_LAUNCHED.flags)
                ? new JvmFlags(Stream.concat(EARLY_COMPILATION.stream(), flags.stream())
                        .toList())
                : this;
    }

    /** These flags and one more, such as {@code -Xmx4g}; later ones win. */
    public JvmFlags with(String flag) {
        List<String> all = new ArrayList<>(flags);
        all.add(flag);
        return new JvmFlags(all);
    }

    /**
     * With what every node gets: the launcher's AOT cache if there is one, large pages where the system has them, which
     * are touched first in less time, and no warnings on standard output.
     */
    List<String> complete() {
        List<String> all = new ArrayList<>(List.of("-Xlog:disable"));
        if (OperatingSystem.hasHugePages()) {
            all.add("-XX:+UseTransparentHugePages");
        }
        all.addAll(RestrictedAccess.options());
        String archive = System.getenv("AKKORD_AOT_CACHE");
        if (archive != null && Files.isReadable(Path.of(archive))) {
            all.add("-XX:AOTCache=" + archive);
        }
        all.addAll(flags);
        return all;
    }
}
