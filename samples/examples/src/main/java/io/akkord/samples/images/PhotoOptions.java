package io.akkord.samples.images;

import io.akkord.api.Session;
import io.akkord.samples.support.Options;
import io.akkord.samples.support.RunDirectory;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose between generated photos and the user's own as the input of a benchmark. */
public final class PhotoOptions {

    private static final int QUALITY = 90;

    @Option(names = "--images", description = "Sets the number of images in each run. Default: ${DEFAULT-VALUE}.")
    private int images;

    @Option(
            names = "--in",
            paramLabel = "FOLDER",
            description = "Uses all images in this directory instead of generated images.")
    private @Nullable Path folder;

    public PhotoOptions(int defaultImages) {
        images = defaultImages;
    }

    /** @throws io.akkord.api.SettingsException if an option is out of its range */
    public void check() {
        Options.requireAtLeast("--images", images, 1);
    }

    /** Returns the number of generated photos, or the place of the user's. */
    public String describe() {
        return folder == null ? Integer.toString(images) : "of " + folder;
    }

    /** Returns the user's directory, or else generates JPEG files in the directory of the run. */
    public Path prepare(Session session, RunDirectory run) {
        if (folder != null) {
            return folder;
        }
        Path generated = run.path().resolve("inputs");
        session.compute(ImagePipeline.photographs(images).saving(generated, "jpg", QUALITY));
        return generated;
    }
}
