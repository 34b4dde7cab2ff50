package io.akkord.cluster.process;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.Task;
import io.akkord.cluster.cli.Main;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.ClusterClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A program that loads the classes which coordinators, workers and clients need, so that {@link ClassArchive} can list them. */
final class ClassLoading {

    private ClassLoading() {}

    /** @param arguments an empty folder */
    public static void main(String[] arguments) {
        Config common = ConfigFactory.parseMap(Map.of(
                        "akkord.directory",
                        arguments[0],
                        "akkord.secret-file",
                        Path.of(arguments[0], "secret").toString(),
                        "akkord.port",
                        0,
                        "akkord.allow",
                        List.of("*")))
                .withFallback(ConfigFactory.load());
        AkkordNode coordinator = AkkordNode.start(with("akkord.roles = [coordinator]", common));
        AkkordNode.start(with("akkord { roles = [worker], join = \"" + coordinator.address() + "\" }", common));
        List<Task<String>> large = IntStream.range(0, 4)
                .mapToObj(number -> Task.call(String::repeat, "x" + number, 100_000))
                .toList();
        ClusterClient.connect(common, List.of(coordinator.address()))
                .session()
                .compute("graph", Task.fold(large, String::concat));
        System.exit(Main.run(new CommandContext(Terminal.system(), ClusterClient::connect), "node", "--help"));
    }

    private static Config with(String settings, Config common) {
        return ConfigFactory.parseString(settings).withFallback(common);
    }
}
