package io.akkord.samples.images;

import io.akkord.cluster.cli.output.Terminal;
import io.akkord.image.ImageBag;
import io.akkord.samples.images.ImageDemo.Kill;
import io.akkord.samples.images.ImageDemo.Outcome;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import io.akkord.samples.support.RunOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The demonstration: the image pipeline over a folder of images, or over a thousand photographs, whatever is killed. */
@Command(
        name = "demo",
        description = {
            "Turns images into line drawings in one durable graph.",
            "The graph reads each image, halves its brightness, converts it to grayscale, detects its"
                    + " edges, resizes it to 100 x 100 pixels and saves it.",
            "A digest of all results is printed to standard output. It stays the same if you"
                    + " kill a process with --kill."
        })
public final class DemoCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Option(
            names = "--in",
            paramLabel = "DIR",
            description = "Specifies a directory of JPEG, PNG, TIFF, BMP or WebP images. Default: the bundled"
                    + " photographs.")
    private @Nullable Path in;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Sets the output directory. Default: a directory next to the journal.")
    private @Nullable Path out;

    @Option(
            names = "--images",
            paramLabel = "N",
            description = "Sets the number of images to process if --in is not specified. Default: ${DEFAULT-VALUE}.")
    private int images = 1000;

    @Option(
            names = "--kill",
            description = "Selects the process to kill with SIGKILL during the run: none, worker or coordinator.")
    private Kill kill = Kill.NONE;

    @Mixin
    private RunOptions run = new RunOptions();

    public DemoCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        Options.requireAtLeast("--images", images, 1);
        RunDirectory directory = run.directory("demo");
        Path target = out == null ? directory.path().resolve("images") : out;
        Outcome outcome = new ImageDemo(directory, inputs(target), target, terminal).run(kill);
        return new DemoReport(terminal, directory, target, kill, outcome).print(run.isJson());
    }

    private ImageBag inputs(Path target) throws IOException {
        return in == null ? ImagePipeline.photographs(images) : ImagePipeline.folder(in, target);
    }
}
