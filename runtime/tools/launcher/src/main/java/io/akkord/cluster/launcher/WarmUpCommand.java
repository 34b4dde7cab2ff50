package io.akkord.cluster.launcher;

import io.akkord.Akkord;
import io.akkord.api.GraphOptions;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.Main;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.node.FileTrees;
import io.akkord.table.Tables;
import io.akkord.table.internal.engine.Sql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;

/** Touches the classes that every start needs; the launcher puts them into its AOT cache, which shortens later starts. */
@Command(
        name = "warm-up",
        hidden = true,
        description = "Loads the classes that other commands need, so that they start faster.")
final class WarmUpCommand implements Callable<Integer> {

    private static final int TASKS = 100;

    @Override
    public Integer call() throws IOException {
        Path directory = Files.createTempDirectory("akkord-warm-up");
        try (Session session = Akkord.local(directory)) {
            List<Task<Integer>> tasks = IntStream.range(0, TASKS)
                    .mapToObj(i -> Task.call(Math::abs, i))
                    .toList();
            Task<Integer> sum = Task.reduce(tasks, 10, Math::addExact);
            session.submit(sum, GraphOptions.DEFAULT)
                    .result()
                    .toCompletableFuture()
                    .join();
            WarmUpQuery.run(session, directory);
            Path rows = Files.writeString(directory.resolve("rows.csv"), "key,amount\na,1.5\n");
            String query = "select key, sum(amount) from " + Sql.text(rows) + " group by key";
            Tables.in(session).sql(query).toText(1);
            Main.run(new CommandContext(Terminal.system(), ClusterClient::connect), "sql", query);
        } finally {
            FileTrees.delete(directory);
        }
        return ExitCode.OK;
    }
}
