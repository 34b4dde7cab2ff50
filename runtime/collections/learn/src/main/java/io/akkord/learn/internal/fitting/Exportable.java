package io.akkord.learn.internal.fitting;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ModelWriter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A model whose saved file other tools open by itself, and which must therefore account for the steps before the model. */
public interface Exportable {

    /**
     * Returns a model that takes the rows before the steps and predicts the same, or nothing if its format cannot express them.
     *
     * @param raw the layout before the steps
     */
    Optional<Model> including(Layout raw, List<Transform> steps);

    /**
     * Writes the model so that its file says which steps it lacks, and does not use the names of the raw features.
     *
     * @param steps their names in {@code model.json}
     */
    void writeLacking(List<String> steps, ModelWriter out) throws IOException;
}
