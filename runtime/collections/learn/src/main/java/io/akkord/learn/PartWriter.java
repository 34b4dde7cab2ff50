package io.akkord.learn;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.array.Block;
import io.akkord.array.internal.store.Npy;
import io.akkord.learn.internal.fitting.Exportable;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ModelWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Takes a model or one of its steps. */
final class PartWriter implements ModelWriter {

    private static final String NOTICE = """
            The model in this folder takes prepared features. Its own files do not include these steps: %s.
            Akkord applies them when it loads the folder. Another tool must apply them first, or its predictions are wrong.
            Their parameters are in model.json and in the files whose names begin with "step-".
            """;

    private static final String THRESHOLD_NOTICE = """
            The model in this folder has a decision threshold, which is in model.json and not in the model's own files.
            Another tool must apply it to the probabilities, or it predicts other classes than Akkord.
            """;

    private final String prefix;
    private final Map<String, byte[]> files;
    private final ObjectNode settings = Description.JSON.createObjectNode();

    private PartWriter(String prefix, Map<String, byte[]> files) {
        this.prefix = prefix;
        this.files = files;
    }

    /** Adds its files, and gives its settings. */
    static JsonNode write(Kind<?> kind, Object part, String prefix, Map<String, byte[]> files) throws IOException {
        PartWriter out = new PartWriter(prefix, files);
        kind.write(part, out);
        return out.settings;
    }

    /** Does the same for the model itself, whose files do not include these steps before it. */
    static ObjectNode writeModel(Kind<?> kind, Model model, List<String> steps, Map<String, byte[]> files)
            throws IOException {
        PartWriter out = new PartWriter("", files);
        if (!steps.isEmpty() && model instanceof Exportable exportable) {
            exportable.writeLacking(steps, out);
        } else {
            kind.write(model, out);
        }
        if (!steps.isEmpty()) {
            out.file("README.txt", notice(steps).getBytes(StandardCharsets.UTF_8));
        }
        return out.settings;
    }

    private static String notice(List<String> lacking) {
        List<String> steps = lacking.stream()
                .filter(step -> !step.equals(CommonSettings.THRESHOLD))
                .toList();
        return (steps.isEmpty() ? "" : NOTICE.formatted(String.join(", ", steps)))
                + (lacking.contains(CommonSettings.THRESHOLD) ? THRESHOLD_NOTICE : "");
    }

    @Override
    public void setting(String name, Object value) {
        settings.set(name, Description.JSON.valueToTree(value));
    }

    @Override
    public void file(String name, byte[] content) {
        if (name.equals(Description.FILE) || files.putIfAbsent(prefix + name, content) != null) {
            throw new IllegalArgumentException("a model has two files " + name + "; give one another name");
        }
    }

    @Override
    public void array(String name, double[] values, int... shape) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Npy.content(Block.of(values, shape)).writeTo(bytes);
        file(name + ".npy", bytes.toByteArray());
    }
}
