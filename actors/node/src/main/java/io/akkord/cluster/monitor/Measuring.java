package io.akkord.cluster.monitor;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import io.akkord.actors.measure.MeasurementFiles;
import io.akkord.actors.measure.MeasurementReporter;
import io.akkord.actors.measure.OutputTally;
import io.akkord.actors.measure.Sampler;
import io.akkord.actors.measure.TransferTally;
import io.akkord.actors.membership.LatestWorkers;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.statistics.WorkerMetrics;
import io.akkord.actors.worker.WorkerHost;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.cluster.settings.WrittenSettings;
import java.util.Optional;

/** Has a node measured for the console, unless its settings say otherwise. */
public final class Measuring {

    private Measuring() {}

    /** On each actor system of the node. */
    public static void start(
            ActorSystem<?> system, NodeSettings settings, Optional<WorkerHost> host, LatestWorkers workers) {
        Config config = system.settings().config();
        long limit = SettingsReader.measurementLimit(config);
        if (limit > 0) {
            Sampler sampler = new Sampler(
                    host.map(WorkerHost::workerId).orElse(""),
                    () -> host.map(WorkerHost::figures).orElse(WorkerMetrics.NONE),
                    host.map(WorkerHost::transfers).orElseGet(TransferTally::new),
                    host.map(WorkerHost::outputs).orElseGet(OutputTally::new),
                    () -> WrittenSettings.of(config));
            MeasurementFiles files = MeasurementFiles.beside(settings.storage().journal());
            MeasurementReporter.start(system, new MeasurementReporter.Node(sampler, workers, files, limit));
        }
    }
}
