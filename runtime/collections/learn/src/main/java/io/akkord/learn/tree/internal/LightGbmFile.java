package io.akkord.learn.tree.internal;

import io.akkord.learn.data.Layout;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.internal.PrepareAccess;
import io.akkord.learn.prepare.internal.fitted.CategoryCodes;
import io.akkord.learn.tree.TreeModel;
import io.akkord.learn.tree.internal.lightgbm.ModelText;
import io.akkord.learn.tree.internal.lightgbm.PandasCategories;
import io.akkord.learn.tree.internal.lightgbm.Tree;
import java.util.List;
import java.util.Optional;

/** Reads a text that LightGBM has saved. */
public final class LightGbmFile {

    private static final System.Logger LOG = System.getLogger(LightGbmFile.class.getName());

    private LightGbmFile() {}

    public static Model read(String text) {
        ModelText form = ModelText.ofHeader(text);
        List<Tree> trees = form.read(text);
        if (form.target().hasClasses()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "LightGBM's text does not name its classes, so they count from 0 in the sorted order of the labels; Models.withClasses or --classes names them");
        }

        Optional<CategoryCodes> step = PandasCategories.step(text, form.layout());
        if (step.isEmpty()) {
            return new TreeModel(
                    form.layout(), form.target(), form.isForest(), trees, form.objective(), 1, Optional.empty());
        }
        Layout coded = step.get().layout();
        Model inner = new TreeModel(
                coded,
                form.target(),
                form.isForest(),
                PandasCategories.reorder(trees, form.layout(), coded),
                form.objective(),
                1,
                Optional.empty());
        return PrepareAccess.INSTANCE.preparedModelOf(step.get().input(), step.get(), inner);
    }
}
