package io.akkord.learn;

import io.akkord.api.Task;
import io.akkord.api.internal.CheckReturnValue;
import io.akkord.api.internal.Recorded;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.internal.convert.ModelParts;
import io.akkord.learn.model.Model;
import io.akkord.learn.onnx.OnnxModel;
import io.akkord.learn.prepare.PreparedModel;
import io.akkord.learn.tree.TreeModel;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.util.List;
import java.util.Optional;

/**
 * Saves and loads models.
 *
 * <p>A saved model is a directory, identified by a path or URL, that contains {@code model.json} and files in open
 * formats. Readers never see a partially saved model. Inside a task, all file access is subject to
 * {@code akkord.files.allow}. Failures are reported as a {@link LearnException}.
 *
 * <pre>{@code
 * Dataset data = Datasets.in(akkord).of(Tables.in(akkord).csv("wine.csv")).classes("cultivar");
 * Models.save(akkord.compute(Forest.ofTrees(100).fit(data)), "wine-model");
 * Model loaded = Models.load("wine-model");
 * }</pre>
 */
public final class Models {

    private Models() {}

    /**
     * Saves a model to a directory that does not exist, is empty, or already contains the same model.
     *
     * <p>This method writes in the calling thread and needs no session. Saving the same model again succeeds, so a
     * restarted program can repeat the call.
     *
     * @param model the fitted model, which is saved with its preprocessing steps
     * @param url the path or URL of the model's directory
     * @return the absolute path or URL of the directory
     * @throws LearnException if the directory has other content or cannot be written
     * @see #replace
     * @see #saving
     */
    public static String save(Model model, String url) {
        return write(model, url, false);
    }

    /**
     * Saves a model like {@link #save}, but also overwrites a different model. Files that do not belong to a model are
     * never overwritten.
     *
     * @param model the fitted model, which is saved with its preprocessing steps
     * @param url the path or URL of the model's directory
     * @return the absolute path or URL of the directory
     * @throws LearnException if the directory contains unrelated files or cannot be written
     */
    public static String replace(Model model, String url) {
        return write(model, url, true);
    }

    /**
     * Returns an effect that runs {@link #save} on a worker. A relative path is resolved in the calling program.
     *
     * <p>An effect is a task that changes external state. Nothing is written until a session computes the task, and the
     * model is not downloaded to the calling program.
     *
     * <pre>{@code
     * Dataset data = Datasets.in(akkord).of(Tables.in(akkord).csv("wine.csv")).classes("cultivar");
     * akkord.compute(Models.saving(Forest.ofTrees(100).fit(data), "wine-model"));
     * }</pre>
     *
     * @param model the task that produces the model, typically a training
     * @param url the path or URL of the directory, which the workers' {@code akkord.files.allow} setting must permit
     * @return a task that produces the absolute path or URL of the directory
     */
    @CheckReturnValue
    public static Task<String> saving(Task<Model> model, String url) {
        return Task.combine(Models::save, model, Task.literal(Storage.absolute(url)))
                .effect();
    }

    /**
     * Returns an effect that runs {@link #replace} on a worker. A relative path is resolved in the calling program.
     *
     * <p>An effect is a task that changes external state. Nothing is written until a session computes the task, and the
     * model is not downloaded to the calling program.
     *
     * @param model the task that produces the model, typically a training
     * @param url the path or URL of the directory, which the workers' {@code akkord.files.allow} setting must permit
     * @return a task that produces the absolute path or URL of the directory
     */
    @CheckReturnValue
    public static Task<String> replacing(Task<Model> model, String url) {
        return Task.combine(Models::replace, model, Task.literal(Storage.absolute(url)))
                .effect();
    }

    /**
     * Loads a model in the calling thread, without a session. Python pickles and PyTorch {@code .pt} files are rejected
     * because loading them can execute arbitrary code.
     *
     * @param url the path or URL of a saved model's directory, its {@code model.json}, an {@code .onnx} file, or a
     *     LightGBM text file
     * @return the model, including any preprocessing steps that were saved with it
     * @throws LearnException if the model is missing, damaged, or in an unknown or newer format
     * @see Model#function()
     * @see Inference
     */
    public static Model load(String url) {
        String place = Storage.absolute(url).replaceFirst("/model\\.json$", "");
        return Recorded.value("the model in " + place, () -> read(place));
    }

    private static Model read(String place) {
        try {
            Storage storage = Storage.guarded();
            Optional<StoredFile> file = isWebFolder(storage, place) ? Optional.empty() : storage.find(place);
            return file.isPresent()
                    ? ModelFile.read(storage, file.get())
                    : new ModelFolder(place).read().toModel(place);
        } catch (IOException e) {
            throw new LearnException("cannot load a model: " + e.getMessage(), e);
        }
    }

    /**
     * Returns a copy of a tree model or an ONNX model with new class names.
     *
     * @param names one name per class, in class index order; LightGBM numbers classes in the sorted order of their
     *     labels
     * @throws LearnException if the model is of another kind, or the names are not one distinct name per class
     */
    public static Model withClasses(Model model, List<String> names) {
        if (model instanceof PreparedModel prepared) {
            return new PreparedModel(prepared.layout(), prepared.steps(), withClasses(prepared.model(), names));
        }
        if (model instanceof TreeModel trees) {
            return new TreeModel(
                    trees.layout(),
                    trees.target().withClasses(names),
                    trees.isForest(),
                    trees.trees(),
                    trees.objective(),
                    trees.shards(),
                    trees.learningCurve());
        }
        if (model instanceof OnnxModel network) {
            return network.withClasses(names);
        }
        throw new LearnException(
                "only the classes of trees and of ONNX models can be renamed; this model has those of its training");
    }

    /**
     * Returns a copy of a model that predicts rows with categories which it has not seen in training, instead of refusing
     * them. One-hot encoding gives such a value all zeros, like scikit-learn's {@code handle_unknown="ignore"}, and boosting
     * treats it as missing. The choice is saved with the model. An ONNX model follows the rule in its file.
     */
    public static Model allowingUnknownCategories(Model model) {
        return ModelParts.allowingUnknownCategories(model);
    }

    /**
     * Returns a task that runs {@link #load} on a worker. The result is checkpointed, so a graph keeps using the same
     * model even if the directory is replaced later.
     */
    public static Task<Model> loading(String url) {
        return Task.call(Models::load, Storage.absolute(url)).impure().checkpointed();
    }

    /** A web server may answer for a folder as for a file, with a page that lists it. */
    private static boolean isWebFolder(Storage storage, String url) throws IOException {
        return url.matches("https?://[^?]*")
                && storage.find(Storage.resolve(url, Description.FILE)).isPresent();
    }

    private static String write(Model model, String url, boolean replace) {
        String place = Storage.absolute(url);
        // A replay must not put this model over a later one.
        return Recorded.value("the saving of a model in " + place, () -> store(model, place, replace));
    }

    private static String store(Model model, String place, boolean replace) {
        try {
            if (Storage.guarded().find(place).isPresent()) {
                throw new FileAlreadyExistsException(place);
            }
            new ModelFolder(place).write(SavedModel.of(model), replace);
            return place;
        } catch (FileAlreadyExistsException e) {
            throw new LearnException(place + " contains other files; save to a new or empty directory", e);
        } catch (IOException e) {
            throw new LearnException("cannot save a model: " + e.getMessage(), e);
        }
    }
}
