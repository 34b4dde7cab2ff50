package io.akkord.cluster.predict;

import io.akkord.api.Session;
import io.akkord.cluster.console.ConsoleServer;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.vision.ImageModel;
import io.akkord.learn.vision.internal.ImageJob;
import io.akkord.learn.vision.internal.Report;
import io.akkord.storage.Storage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that make the results for images visible. */
final class DrawingOptions {

    @Option(
            names = "--draw",
            paramLabel = "DIR",
            description = "Writes a JPEG copy of each image, with its label, boxes, mask or match drawn on it, to this"
                    + " directory or URL. The directory must be empty unless you pass --overwrite.")
    private String drawings = "";

    @Option(
            names = "--masks",
            paramLabel = "DIR",
            description = "Writes each mask of --segment to this directory or URL, as a PNG file of class indexes.")
    private String masks = "";

    @Option(
            names = "--console",
            description =
                    "Serves the console while the job runs. It shows the newest images of a local --draw directory.")
    private boolean console;

    boolean draws() {
        return !drawings.isEmpty();
    }

    boolean writesMasks() {
        return !masks.isEmpty();
    }

    <T> ImageJob<T> job(ImageModel<T> model, Report<T> report, InputFile input, boolean overwrites) throws IOException {
        String root = input.folder();
        return new ImageJob<>(
                model, report, root, checked(drawings, input, overwrites), checked(masks, input, overwrites));
    }

    private static String checked(String given, InputFile input, boolean overwrites) throws IOException {
        if (given.isEmpty()) {
            return given;
        }
        String folder = Storage.absolute(given);
        if (input.mayContain(folder)) {
            throw new LearnException(
                    given + " lies among the images of " + input.text() + "; write to a directory beside them");
        }
        if (!overwrites && !Storage.unguarded().names(folder).isEmpty()) {
            throw new LearnException(given + " is not empty; choose another directory, or pass --overwrite");
        }
        return folder;
    }

    /** Returns the console, or null if it is not wanted. */
    @Nullable
    ConsoleServer console(Session session, Consumer<String> remarks) throws IOException {
        if (!console) {
            return null;
        }
        ConsoleServer server = draws() && !Storage.isUrl(drawings)
                ? ConsoleServer.of(session, Path.of(drawings))
                : ConsoleServer.of(session);
        remarks.accept("console: " + server.address());
        return server;
    }
}
