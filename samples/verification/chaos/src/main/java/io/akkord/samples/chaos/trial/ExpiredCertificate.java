package io.akkord.samples.chaos.trial;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.Session;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.process.Ground;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.cluster.process.ProcessCluster.Plan;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.SettingsFiles;
import io.akkord.cluster.tls.CertificateFiles;
import io.akkord.samples.chaos.client.GraphRun;
import io.akkord.samples.chaos.work.RandomGraphs;
import io.akkord.samples.support.Place;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Nodes with certificates, and that of a worker ends while graphs run. Another worker comes then, which it cannot reach. Once the
 * certificate is renewed in its place all graphs end, and no process had to.
 */
public final class ExpiredCertificate extends Trial {

    private static final Duration LEFT = Duration.ofSeconds(20);

    private static final String DIRECTORY = "akkord.tls.directory";

    private final Path directory;
    private final Path certificates;
    private final Path ending;
    private final RandomGraphs source;

    /**
     * A trial.
     *
     * @param directory for certificates, journal and logs
     */
    public ExpiredCertificate(Path directory, SplittableRandom random) {
        this.directory = directory;
        this.certificates = directory.toAbsolutePath().resolve("certs");
        this.ending = directory.toAbsolutePath().resolve("ending-certs");
        this.source = new RandomGraphs(random.nextLong(), directory.resolve("tried"));
    }

    @Override
    ProcessCluster start() {
        CertificateFiles.make(certificates, List.of(), Optional.empty());
        CertificateFiles.make(ending, List.of(), Optional.of(certificates));
        Plan plan = Plan.of(directory, 1).withSlots(2).withAllow(Place.ALLOWED).withSetting("akkord.tls.enabled=on");
        return ProcessCluster.start(plan, new Certified());
    }

    /** The first worker has the certificate that ends. */
    private final class Certified implements Ground {

        @Override
        public Seat coordinator(int number) {
            return seat(certificates);
        }

        @Override
        public Seat worker(int number) {
            return seat(number == 0 ? ending : certificates);
        }

        private static Seat seat(Path files) {
            return new Seat(List.of(), new HostPort("127.0.0.1", 0), List.of(DIRECTORY + "=\"" + files + "\""));
        }

        @Override
        public String clientHost() {
            return "127.0.0.1";
        }
    }

    @Override
    ClusterAccess connect(ProcessCluster cluster) {
        Config own = ConfigFactory.parseMap(
                Map.of("akkord.host", "127.0.0.1", "akkord.tls.enabled", "on", DIRECTORY, certificates.toString()));
        return ClusterClient.connect(own.withFallback(SettingsFiles.load()), cluster.addresses());
    }

    @Override
    void tryOut(ProcessCluster cluster, Session session) throws InterruptedException {
        GraphRun first = begin(session, source.next().atOnce());
        await("a graph has begun", () -> first.acknowledged().recorded() > 0);
        long end = System.nanoTime() + LEFT.toNanos();
        CertificateFiles.renew(ending, List.of(), certificates, LEFT);
        await("the certificate has ended", () -> System.nanoTime() - end > 0);
        cluster.addWorker();
        GraphRun second = begin(session, source.next().atOnce());
        await("a graph has begun without it", () -> second.acknowledged().recorded() > 0);
        awaitHealing();
        CertificateFiles.renew(ending, List.of(), certificates);
        GraphRun third = begin(session, source.next().atOnce());
        await(
                "all graphs have ended with the new certificate",
                () -> List.of(first, second, third).stream().allMatch(run -> run.stage() == GraphRun.Stage.ENDED));
    }

    @Override
    public Path journal() {
        return directory.resolve("journal");
    }
}
