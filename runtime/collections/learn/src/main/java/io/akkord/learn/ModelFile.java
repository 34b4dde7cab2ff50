package io.akkord.learn;

import io.akkord.learn.data.LearnException;
import io.akkord.learn.model.Model;
import io.akkord.learn.onnx.OnnxModel;
import io.akkord.learn.tree.internal.LightGbmFile;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** A model that another program has written as one file. */
final class ModelFile {

    private static final Pattern PICKLE_NAMES =
            Pattern.compile("(?i).*\\.(pt|pth|ckpt|pkl|pickle|joblib)(\\.\\w{1,4})?");

    /** A pickle of protocol 2 to 5, or a zip archive whose first entry is one, as PyTorch writes it. */
    private static final Pattern PICKLE_BYTES = Pattern.compile("(?s)\\x80[\\x02-\\x05]|PK\\x03\\x04.*\\.pkl");

    private static final int HEAD_BYTES = 512;

    private ModelFile() {}

    static Model read(Storage storage, StoredFile file) throws IOException {
        String head = new String(storage.read(file, 0, HEAD_BYTES), StandardCharsets.ISO_8859_1);
        if (PICKLE_BYTES.matcher(head).lookingAt() || isNamedAsPickle(file.name())) {
            throw new LearnException(
                    file.name() + " is a PyTorch file or a pickle, which can run any code when it is loaded;"
                            + " export the model as ONNX instead");
        }
        if (head.matches("(?s)tree\\r?\\nversion=.*")) {
            return LightGbmFile.read(new String(ModelFolder.bytesOf(storage, file), StandardCharsets.UTF_8));
        }
        if (file.name().endsWith(".onnx")) {
            return OnnxModel.of(ModelFolder.bytesOf(storage, file));
        }
        throw new LearnException(file.name()
                + " is not a model; specify a saved model's directory, an .onnx file, or a LightGBM text file");
    }

    private static boolean isNamedAsPickle(String name) {
        return PICKLE_NAMES.matcher(name).matches() && !name.endsWith(".onnx");
    }
}
