package io.akkord.learn;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Transform;
import io.akkord.learn.internal.convert.ModelParts;
import io.akkord.learn.internal.fitting.Digests;
import io.akkord.learn.internal.fitting.Exportable;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.PreparedModel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A model as the content of its folder. */
record SavedModel(Description description, Map<String, byte[]> files) {

    /** Marks a model whose file includes its steps. It is loaded as a prepared one without any, so that it keeps its type. */
    private static final String INCLUDES_STEPS = "includes-steps";

    static SavedModel of(Model whole) throws IOException {
        ModelParts prepared = ModelParts.of(whole);
        Layout layout = whole.layout();
        // A file that includes the steps would look complete, although it lacks the threshold.
        if (!prepared.steps().isEmpty()
                && prepared.threshold().isEmpty()
                && prepared.core() instanceof Exportable inner) {
            Optional<Model> inclusive = inner.including(layout, prepared.steps());
            if (inclusive.isPresent()) {
                return of(new PreparedModel(layout, List.of(), inclusive.get()));
            }
        }
        Map<String, byte[]> files = new TreeMap<>();
        List<Description.Step> steps = new ArrayList<>();
        for (Transform step : prepared.steps()) {
            Kind<?> kind = Kind.of(step, Kinds.STEPS);
            String prefix = Description.prefixOfStep(steps.size());
            steps.add(new Description.Step(kind.name(), PartWriter.write(kind, step, prefix, files)));
        }
        Kind<?> kind = Kind.of(prepared.core(), Kinds.MODELS);
        List<String> lacking = Stream.concat(
                        steps.stream().map(Description.Step::kind),
                        prepared.threshold().stream().map(any -> CommonSettings.THRESHOLD))
                .toList();
        ObjectNode settings = PartWriter.writeModel(kind, prepared.core(), lacking, files);
        if (whole instanceof PreparedModel && steps.isEmpty()) {
            settings.put(INCLUDES_STEPS, true);
        }
        CommonSettings.write(layout, prepared.threshold(), settings);
        Map<String, String> checksums = new TreeMap<>();
        files.forEach((name, content) -> checksums.put(name, Digests.of(content)));
        return new SavedModel(
                new Description(
                        Description.FORMAT,
                        Description.VERSION,
                        kind.name(),
                        new Description.Features(layout.shape(), layout.names(), layout.texts()),
                        whole.target(),
                        settings,
                        steps,
                        checksums),
                files);
    }

    /** @param url of its folder, for errors */
    Model toModel(String url) {
        Layout raw = intact(url, () -> CommonSettings.layout(description));
        Layout layout = raw;
        List<Transform> steps = new ArrayList<>();
        for (Description.Step saved : description.preparation()) {
            PartReader in = reader(layout, saved.settings(), Description.prefixOfStep(steps.size()));
            Transform step = read(saved.kind(), Kinds.STEPS, in, url);
            steps.add(step);
            layout = step.layout();
        }
        Model model = read(description.kind(), Kinds.MODELS, reader(layout, description.settings(), ""), url);
        Model prepared = steps.isEmpty() && !description.settings().has(INCLUDES_STEPS)
                ? model
                : new PreparedModel(raw, steps, model);
        return intact(url, () -> CommonSettings.withThreshold(prepared, description));
    }

    private PartReader reader(Layout layout, JsonNode settings, String prefix) {
        return new PartReader(layout, description.target(), settings, prefix, files);
    }

    private static <T> T read(String name, List<Kind<? extends T>> known, PartReader in, String url) {
        Kind<? extends T> kind = Kind.named(name, known)
                .orElseThrow(() -> new LearnException(url + " has the kind \"" + name
                        + "\", and this Akkord knows only " + Kind.names(known) + "; use a newer one"));
        return intact(url, () -> kind.reading().read(in));
    }

    private interface Part<T> {
        T read() throws IOException;
    }

    private static <T> T intact(String url, Part<T> part) {
        try {
            return part.read();
        } catch (IOException | LearnException | IllegalArgumentException e) {
            throw Description.damaged(url, String.valueOf(e.getMessage()));
        }
    }
}
