package io.akkord.cluster.predict;

import io.akkord.api.Session;
import io.akkord.api.SettingsException;
import io.akkord.bag.Bag;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.console.ConsoleServer;
import io.akkord.cluster.sql.CommandSession;
import io.akkord.cluster.sql.ResultOptions;
import io.akkord.cluster.sql.ResultWriter;
import io.akkord.image.Image;
import io.akkord.image.Images;
import io.akkord.image.OnDamage;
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
                    + " rows.csv",
            "With --top, --detect, --segment, --embed or --gallery, an ONNX network classifies images, finds objects,"
                    + " computes masks, or recognizes images. For example, run: akkord predict faces.onnx photos --detect"
                    + " ssd --draw found"
        })
final class PredictCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private final ResultOptions results = new ResultOptions();

    @Mixin
    private final OnnxOptions onnx = new OnnxOptions();

    @Mixin
    private final VisionOptions vision = new VisionOptions();

    @Mixin
    private final DrawingOptions drawing = new DrawingOptions();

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
                    + " .npy file, an image, or a directory or glob pattern of images. To set reader options, pass"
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

    @Option(
            names = "--skip-damaged",
            description = "Gives an image that cannot be decoded a row with an error column, instead of failing.")
    private boolean skipsDamaged;

    @Option(
            names = "--by-position",
            description = "Takes all columns in their order if the model's features have no names.")
    private boolean byPosition;

    @Option(
            names = "--allow-unknown",
            description = "Predicts rows with categories that the model has not seen in training, instead of failing.")
    private boolean allowsUnknown;

    PredictCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        ResultWriter writer = results.writer(context.terminal(), cluster.json());
        try {
            InputFile input = new InputFile(file);
            boolean isVision = vision.isGiven() || drawing.draws() || drawing.writesMasks();
            return CommandSession.run(
                    cluster, context.connector(), isVision ? withNetwork(input, writer) : withModel(input, writer));
        } catch (LearnException
                | TableException
                | IOException
                | UncheckedIOException
                | IllegalArgumentException failed) {
            throw ResultWriter.printable(failed);
        }
    }

    private CommandSession.Work withModel(InputFile input, ResultWriter writer) throws IOException {
        Model saved = Models.load(place);
        Model loaded = allowsUnknown ? Models.allowingUnknownCategories(saved) : saved;
        boolean isOfImages = input.isOfImages(loaded.layout());
        boolean isBareFile = place.matches("(?s).*\\.onnx(\\?.*)?");
        Model model = onnx.applyTo(loaded, isBareFile && isOfImages, context.terminal()::say);
        return session -> {
            Inference byName = Inference.of(session, model).onDamage(onDamage());
            Inference plain = byPosition ? byName.byPosition() : byName;
            Table all = input.predicted(
                    probabilities ? plain.withProbabilities() : plain,
                    Tables.in(session).onGuess(writer.guesses()),
                    model.layout());
            if (isOfImages) {
                giveWithProgress(session, all, writer);
            } else {
                give(keptColumns(all), writer);
            }
        };
    }

    private CommandSession.Work withNetwork(InputFile input, ResultWriter writer) {
        vision.check(drawing);
        if (probabilities || !kept.isEmpty() || onnx.describesPrediction()) {
            throw new SettingsException("--probabilities, --keep, --softmax and --features do not apply to top classes,"
                    + " boxes, masks, embeddings and drawings; leave them out");
        }
        return session -> {
            VisionOptions.Job<?> job = vision.job(
                    place,
                    new VisionOptions.Context(
                            session, onnx.images(), onnx.classNames(), onDamage(), context.terminal()::say));
            giveWithProgress(session, rowsOf(job, session, input, writer), writer);
        };
    }

    private <T> Table rowsOf(VisionOptions.Job<T> job, Session session, InputFile input, ResultWriter writer)
            throws IOException {
        Bag<Image> images = Images.in(session).read(file);
        return drawing.job(job.model(), job.report(), input, writer.overwrites())
                .table(Tables.in(session), images, onDamage());
    }

    private OnDamage onDamage() {
        return skipsDamaged ? OnDamage.SKIP : OnDamage.FAIL;
    }

    /** A job on images is long, so an existing output file is refused before it starts. */
    @SuppressWarnings("try") // The console only has to stay open.
    private void giveWithProgress(Session session, Table table, ResultWriter writer) throws IOException {
        if (results.out().isPresent()) {
            writer.requireWritable(results.out().get());
        }
        try (ConsoleServer console = drawing.console(session, context.terminal()::say);
                Progress computed = Progress.computing(session, table, context.terminal())) {
            give(keptColumns(computed.rows()), writer);
            long damaged =
                    skipsDamaged ? computed.rows().where("error IS NOT NULL").count() : 0;
            if (damaged > 0) {
                context.terminal().say("damaged images: " + damaged + "; the column error gives the reasons");
            }
        }
    }

    private Table keptColumns(Table all) {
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
