package io.akkord.samples.upgrade;

import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.postgres.PostgresServer;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.samples.drill.CompiledProgram;
import io.akkord.samples.drill.Deadline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** One run of the drill: starts a database, a cluster, a stream and a client of each build, has the cluster rolled, and judges. */
record Upgrade(Build former, Build newer, Layout layout, Operator operator, Deadline deadline, Terminal terminal) {

    /** Not the one that the server comes with, whose tables this build has made. */
    private static final String SCHEMA = "upgrade";

    Outcome run() throws Exception {
        Path jar = CompiledProgram.jar(
                layout.root().resolve("program"),
                "load.UpgradeLoad",
                CompiledProgram.source(Upgrade.class, "UpgradeLoad"));
        Outcome outcome = new Outcome(former, newer, layout);
        try (PostgresServer server = PostgresServer.startWithoutSync()) {
            PostgresAccess database = createJournal(server);
            Pairings pairings = new Pairings(this, database);
            try (MixedCluster cluster = new MixedCluster(former, layout);
                    Client ofFormer = new Client(former, jar, cluster.addresses(), layout);
                    Client ofNewer = new Client(newer, jar, cluster.addresses(), layout);
                    RunningStream stream = new RunningStream(this, cluster)) {
                stream.start(cluster.addresses());
                List<Client> clients = List.of(ofFormer, ofNewer);
                Roll roll = new Roll(this, cluster, clients, stream);
                pairings.run(former, cluster);
                roll.run();
                pairings.run(newer, cluster);
                operator.expect(
                        former, "journal", "verify", "--conf", layout.conf().toString());
                if (operator.hasCommand(newer, "upgrade")) {
                    roll.raiseVersion();
                    pairings.run(newer, cluster);
                }
                outcome.addPairings(pairings);
                stream.finish();
                outcome.addStream(stream);
                for (Client client : clients) {
                    client.finish(deadline);
                    try (GraphJournal journal = GraphJournal.open(database)) {
                        outcome.addGraphs(client, journal, cluster);
                    }
                }
            }
            operator.expect(newer, "journal", "verify", "--conf", layout.conf().toString());
        }
        outcome.addCommands(operator);
        outcome.addLogs();
        return outcome;
    }

    private PostgresAccess createJournal(PostgresServer server) throws Exception {
        Path conf = server.writeSettings(layout.conf());
        Files.writeString(conf, "akkord.journal.postgresql.schema = " + SCHEMA + "\n", StandardOpenOption.APPEND);
        operator.require(former, "journal", "create-schema", "--conf", conf.toString());
        PostgresAccess access = server.access();
        return new PostgresAccess(access.url(), access.user(), access.password(), SCHEMA);
    }
}
