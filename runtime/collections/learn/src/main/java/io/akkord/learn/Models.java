package io.akkord.learn;

import io.akkord.api.Task;
import io.akkord.learn.data.LearnException;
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
 * Models as folders, by path or URL: {@code model.json} and files in open formats. A folder appears complete or not at all. Within a task
 * all obeys {@code akkord.files.allow}. Whatever is wrong is a {@link LearnException}.
 */
public final class Models {

    private Models() {}

    /**
     * Saves to a folder that is missing, empty, or holds the same model.
     *
     * @return the absolute path or URL of the folder
     */
    public static String save(Model model, String url) {
        return write(model, url, false);
    }

    /** As {@link #save}, also in place of another model; never of other files. */
    public static String replace(Model model, String url) {
        return write(model, url, true);
    }

    /** The effect of {@link #save}, on a worker. A relative path becomes absolute here. */
    public static Task<String> saving(Task<Model> model, String url) {
        return Task.combine(Models::save, model, Task.literal(Storage.absolute(url)))
                .effect();
    }

    /** The effect of {@link #replace}, on a worker. */
    public static Task<String> replacing(Task<Model> model, String url) {
        return Task.combine(Models::replace, model, Task.literal(Storage.absolute(url)))
                .effect();
    }

    /** Of a folder that was saved, its {@code model.json}, or a file of another tool: {@code .onnx}, or LightGBM's text. */
    public static Model load(String url) {
        String place = Storage.absolute(url).replaceFirst("/model\\.json$", "");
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

    /** Names the classes of trees or of an ONNX model, in their order. LightGBM's text numbers them in the sorted order of the labels. */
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
                    trees.details());
        }
        if (model instanceof OnnxModel network) {
            return network.withClasses(names);
        }
        throw new LearnException(
                "only the classes of trees and of ONNX models can be renamed; this model has those of its training");
    }

    /** The task of {@link #load}, on a worker. Its result is stored, so a graph has one model even if the folder is replaced. */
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
        try {
            if (Storage.guarded().find(place).isPresent()) {
                throw new FileAlreadyExistsException(place);
            }
            new ModelFolder(place).write(SavedModel.of(model), replace);
            return place;
        } catch (FileAlreadyExistsException e) {
            throw new LearnException(place + " is taken by other files; save to a new or an empty folder", e);
        } catch (IOException e) {
            throw new LearnException("cannot save a model: " + e.getMessage(), e);
        }
    }
}
