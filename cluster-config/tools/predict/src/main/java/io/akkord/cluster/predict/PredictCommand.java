package io.akkord.cluster.predict;

import io.akkord.api.Session;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.sql.CommandSession;
import io.akkord.cluster.sql.ResultOptions;
import io.akkord.cluster.sql.ResultWriter;
import io.akkord.learn.Inference;
import io.akkord.learn.Models;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.model.Model;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "predict",
        resourceBundle = "io.akkord.cluster.sql.options",
        description = {
            "Applies a saved model to a table, an array or images.",
            "The result contains the input rows in their original order, with an added prediction"
                    + " column. Features are matched to columns by name. For example, run: akkord predict MODEL"
                    + " rows.csv"
        })
final class PredictCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private final ResultOptions results = new ResultOptions();

    @Mixin
    private final OnnxOptions onnx = new OnnxOptions();

    @Parameters(
            index = "0",
            paramLabel = "MODEL",
            description = "Specifies the path or URL of a saved model's directory, an .onnx file, or a LightGBM text"
                    + " file.")
    private String place = "";

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            description = "Specifies the input: CSV, JSON or Parquet data (a file, directory or glob pattern), an"
                    + " .npy file, an image, or a directory of images. To set reader options, pass"
                    + " read_csv('FILE', OPTION = VALUE).")
    private String file = "";

    @Option(names = "--probabilities", description = "Adds a column with the probability of each class.")
    private boolean probabilities;

    @Option(
            names = "--keep",
            split = ",",
            paramLabel = "COLUMN",
            description = "Includes only these input columns in the result. By default, all columns are included.")
    private List<String> kept = new ArrayList<>();

    PredictCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        ResultWriter writer = results.writer(context.terminal(), cluster.json());
        try {
            Model loaded = Models.load(place);
            boolean guessesImages =
                    place.matches("(?s).*\\.onnx(\\?.*)?") && new InputFile(file, loaded.layout()).isOfImages();
            Model model = onnx.applyTo(loaded, guessesImages, context.terminal()::say);
            return CommandSession.run(
                    cluster, context.connector(), session -> give(predicted(session, model, writer), writer));
        } catch (LearnException
                | TableException
                | IOException
                | UncheckedIOException
                | IllegalArgumentException failed) {
            throw ResultWriter.printable(failed);
        }
    }

    private Table predicted(Session session, Model model, ResultWriter writer) throws IOException {
        Inference plain = Inference.of(session, model);
        Table all = new InputFile(file, model.layout())
                .predicted(
                        probabilities ? plain.withProbabilities() : plain,
                        Tables.in(session).onGuess(writer.guesses()));
        if (kept.isEmpty()) {
            return all;
        }
        Stream<String> added = all.columns().stream().dropWhile(column -> !column.equals("prediction"));
        return all.select(Stream.concat(kept.stream(), added).distinct().toArray(String[]::new));
    }

    private void give(Table table, ResultWriter writer) throws IOException {
        if (results.out().isPresent()) {
            writer.write(table, results.out().get());
        } else {
            writer.print(table);
        }
    }
}
