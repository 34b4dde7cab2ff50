package io.akkord.samples.learn;

import io.akkord.api.Session;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.samples.support.Place;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A sample that trains a model in this JVM, saves it, and says how to predict with it. */
abstract class TrainingCommand implements Callable<Integer> {

    private final Terminal terminal;
    private final String sample;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Sets the directory for the sample's data and for the subdirectory named model. Default: the"
                    + " directory of the run.")
    private @Nullable Path out;

    @Mixin
    private RunOptions run = new RunOptions();

    TrainingCommand(Terminal terminal, String sample) {
        this.terminal = terminal;
        this.sample = sample;
    }

    /** Gives the data, which is written below the folder unless the user has brought some. */
    abstract Path data(Path folder) throws IOException;

    abstract Evaluation train(Session session, String name, Path data, Path model);

    @Override
    public Integer call() throws IOException {
        RunDirectory directory = run.directory(sample);
        Path folder = out == null ? directory.path() : out;
        Path data = data(folder);
        Path model = folder.resolve("model");
        Evaluation tried;
        try (Place place = Place.here(directory.path())) {
            tried = train(place.session(), directory.name(), data, model);
        }
        terminal.say(tried.toString());
        terminal.say("saved; try: akkord predict " + model + " " + data);
        run.print(
                terminal,
                Json.object()
                        .put("accuracy", tried.accuracy())
                        .put("model", model.toString())
                        .put("data", data.toString()),
                directory);
        return ExitCode.OK;
    }
}
