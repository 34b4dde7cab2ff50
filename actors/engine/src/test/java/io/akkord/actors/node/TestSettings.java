package io.akkord.actors.node;

import io.akkord.actors.access.AccessPolicy;
import io.akkord.core.access.AdmissionPolicy;
import io.akkord.core.allocation.Pools;
import io.akkord.core.load.GraphOrdering;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.core.space.SpaceLimits;
import io.akkord.execution.handshake.SecretHandshake;
import io.akkord.execution.transfer.PortRange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Settings of test nodes: as the defaults of a real node, but for their pauses and for what a test sets here. */
public final class TestSettings {

    private final Path directory;
    private List<String> allow = List.of("*");
    private int window = 4096;
    private Duration clientLease = Duration.ofMinutes(5);
    private int snapshotEvery = 1000;
    private int keepEvents;
    private RetentionPolicy retention = RetentionPolicy.EVERYTHING;
    private SpaceLimits limits = SpaceLimits.NONE;

    private TestSettings(Path directory) {
        this.directory = directory;
    }

    /** Two slots, one of the resource {@code gpu}, everything allowed, over the files of a directory. */
    public static TestSettings in(Path directory) {
        return new TestSettings(directory);
    }

    public TestSettings allowing(String... entries) {
        allow = List.of(entries);
        return this;
    }

    public TestSettings snapshotEvery(int events) {
        snapshotEvery = events;
        return this;
    }

    public TestSettings clientLease(Duration lease) {
        clientLease = lease;
        return this;
    }

    /** Of graphs that run. */
    public TestSettings keepEvents(int events) {
        keepEvents = events;
        return this;
    }

    public TestSettings keeping(int graphs) {
        retention = new RetentionPolicy(graphs, Long.MAX_VALUE);
        return this;
    }

    public TestSettings window(int tasks) {
        window = tasks;
        return this;
    }

    public TestSettings limits(SpaceLimits value) {
        limits = value;
        return this;
    }

    public NodeSettings get() {
        return new NodeSettings(
                new NodeSettings.Coordinator(
                        Duration.ofSeconds(20),
                        Duration.ofSeconds(1),
                        window,
                        new NodeSettings.Scheduling(
                                Duration.ofMillis(100),
                                Duration.ofMinutes(1),
                                Duration.ofSeconds(1),
                                1_000_000_000L,
                                50,
                                3,
                                false),
                        clientLease,
                        Duration.ofSeconds(30),
                        snapshotEvery,
                        keepEvents,
                        retention,
                        Pools.NONE,
                        AdmissionPolicy.OPEN),
                new NodeSettings.Worker(
                        2,
                        200,
                        Map.of("gpu", 1),
                        Set.of("ssd"),
                        GraphOrdering.FAIR_SHARE,
                        Duration.ofMillis(200),
                        Duration.ofMinutes(5),
                        Duration.ofMinutes(10),
                        Duration.ofSeconds(20),
                        Duration.ofMillis(500),
                        100,
                        256,
                        1024,
                        65_536,
                        64L << 20,
                        256L << 20,
                        256L << 20,
                        List.of("*"),
                        true,
                        false),
                new NodeSettings.Transfer("127.0.0.1", 0, PortRange.ANY, SecretHandshake.ofThisProcess()),
                TestNode.storage(directory, limits),
                allow,
                new NodeSettings.Code(false, false, directory.resolve("code")),
                AccessPolicy.OPEN);
    }
}
