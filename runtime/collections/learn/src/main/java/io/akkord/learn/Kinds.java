package io.akkord.learn;

import io.akkord.learn.cluster.Clusters;
import io.akkord.learn.data.Transform;
import io.akkord.learn.linear.LinearModel;
import io.akkord.learn.model.Model;
import io.akkord.learn.neighbours.Neighbourhood;
import io.akkord.learn.onnx.OnnxModel;
import io.akkord.learn.onnx.internal.LayerFeatures;
import io.akkord.learn.prepare.PrincipalComponents;
import io.akkord.learn.prepare.internal.fitted.CalendarFeatures;
import io.akkord.learn.prepare.internal.fitted.CategoryCodes;
import io.akkord.learn.prepare.internal.fitted.Filling;
import io.akkord.learn.prepare.internal.fitted.ImageDescription;
import io.akkord.learn.prepare.internal.fitted.Indicators;
import io.akkord.learn.prepare.internal.fitted.Scaling;
import io.akkord.learn.prepare.internal.fitted.WordCounts;
import io.akkord.learn.prepare.internal.fitted.WordWeights;
import io.akkord.learn.svm.SvmModel;
import io.akkord.learn.tree.TreeModel;
import java.util.List;

/** All that a folder of a model can hold. A file gives only the name of a kind, never that of a class; names stay for ever. */
final class Kinds {

    /** A {@link #model} each. */
    static final List<Kind<? extends Model>> MODELS = List.of(
            model("trees", TreeModel.class, TreeModel::read),
            model("onnx", OnnxModel.class, OnnxModel::read),
            model("linear", LinearModel.class, LinearModel::read),
            model("svm", SvmModel.class, SvmModel::read),
            model("k-means", Clusters.class, Clusters::read),
            model("neighbours", Neighbourhood.class, Neighbourhood::read));

    static final List<Kind<? extends Transform>> STEPS = List.of(
            new Kind<>("scale", Scaling.class, Scaling::write, Scaling::read),
            new Kind<>("impute", Filling.class, Filling::write, Filling::read),
            new Kind<>("one-hot", Indicators.class, Indicators::write, Indicators::read),
            new Kind<>("category-codes", CategoryCodes.class, CategoryCodes::write, CategoryCodes::read),
            new Kind<>("tf-idf", WordWeights.class, WordWeights::write, WordWeights::read),
            new Kind<>("words", WordCounts.class, WordCounts::write, WordCounts::read),
            new Kind<>("dates", CalendarFeatures.class, CalendarFeatures::write, CalendarFeatures::read),
            new Kind<>("image-features", ImageDescription.class, ImageDescription::write, ImageDescription::read),
            new Kind<>("embedding", LayerFeatures.class, LayerFeatures::write, LayerFeatures::read),
            new Kind<>("pca", PrincipalComponents.class, PrincipalComponents::write, PrincipalComponents::read));

    private Kinds() {}

    static <M extends Model> Kind<M> model(String name, Class<M> type, Kind.Reading<M> reading) {
        return new Kind<>(name, type, Model::write, reading);
    }
}
