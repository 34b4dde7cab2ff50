package io.akkord.samples.learn;

import io.akkord.api.Session;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.image.internal.kernel.Kernel;
import io.akkord.image.internal.kernel.Picture;
import io.akkord.image.raster.Raster;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.samples.images.Photographs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@link PhotographClasses} as a command. */
@Command(
        name = "photographs",
        description = {
            "Trains an image classifier and saves the model.",
            "The sample extracts features from photographs and fits a random forest to them."
        })
public final class PhotographsCommand extends TrainingCommand {

    private static final int VARIANTS = 20;
    private static final int QUALITY = 90;

    @Option(
            names = "--in",
            paramLabel = "DIR",
            description = "Specifies a directory with one subdirectory of images per class. Default: five photographs,"
                    + " each rotated, cropped and tinted in " + VARIANTS + " ways.")
    private @Nullable Path in;

    public PhotographsCommand(Terminal terminal) {
        super(terminal, "photographs");
    }

    @Override
    Path data(Path folder) throws IOException {
        if (in != null) {
            return in;
        }
        Path all = folder.resolve("photographs");
        for (String name : Photographs.NAMES) {
            Raster photograph = Photographs.read(name);
            Path own = Files.createDirectories(all.resolve(name));
            for (int i = 0; i < VARIANTS; i++) {
                try (Picture variant = Kernel.load().of(Photographs.variant(photograph, i))) {
                    Files.write(own.resolve(i + ".jpg"), variant.encode("jpeg", QUALITY));
                }
            }
        }
        return all;
    }

    @Override
    Evaluation train(Session session, String name, Path data, Path model) {
        return PhotographClasses.run(session, name, data.toString(), model.toString());
    }
}
