package io.akkord.samples.orders;

import io.akkord.cluster.process.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The versions of the shop that a cluster is given one after the other. Not safe for use by several threads. */
public final class Releases {
    private final ProcessCluster cluster;
    private final Path directory;
    private Release present;

    /** Installs the first version. The cluster must not have workers yet. */
    public Releases(ProcessCluster cluster, Path directory) {
        this.cluster = cluster;
        this.directory = directory;
        this.present = install(0);
    }

    /** The plan of a cluster that may run the shop, and accepts its deploys. */
    public static ProcessCluster.Plan prepare(ProcessCluster.Plan plan) {
        return plan.withAllow(Stream.concat(plan.allow().stream(), Stream.of("shop.**"))
                        .toArray(String[]::new))
                .withSetting("akkord.code.changed=accept");
    }

    /** The version that clients use, and that workers start with. */
    Release present() {
        return present;
    }

    /** Gives the present version to the workers that another cluster starts from now on. */
    public void installIn(ProcessCluster other) {
        other.install(present.jar());
    }

    /** Compiles and installs the next version, and says what it changes. */
    public String installNext() {
        present = install(present.number() + 1);
        return present.change();
    }

    private Release install(int number) {
        try {
            Release release = Release.compile(number, directory);
            cluster.install(release.jar());
            return release;
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("release " + number + " of the shop cannot be built in " + directory, e);
        }
    }
}
