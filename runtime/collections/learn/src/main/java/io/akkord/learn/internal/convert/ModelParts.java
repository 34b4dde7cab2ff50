package io.akkord.learn.internal.convert;

import io.akkord.learn.data.Transform;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ThresholdModel;
import io.akkord.learn.prepare.PreparedModel;
import io.akkord.learn.prepare.internal.fitted.CategoryCodes;
import io.akkord.learn.prepare.internal.fitted.Feature;
import io.akkord.learn.prepare.internal.fitted.Indicators;
import io.akkord.learn.prepare.internal.fitted.WordCounts;
import io.akkord.learn.prepare.internal.fitted.WordWeights;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A model without its wrappers.
 *
 * @param threshold the outermost one, which decides the predictions
 */
public record ModelParts(List<Transform> steps, Model core, Optional<ThresholdModel> threshold) {

    public static ModelParts of(Model model) {
        if (model instanceof ThresholdModel outer) {
            ModelParts inner = of(outer.model());
            return new ModelParts(inner.steps, inner.core, Optional.of(outer));
        }
        if (model instanceof PreparedModel outer) {
            ModelParts inner = of(outer.model());
            return new ModelParts(
                    Stream.concat(outer.steps().stream(), inner.steps.stream()).toList(), inner.core, inner.threshold);
        }
        return new ModelParts(List.of(), model, Optional.empty());
    }

    /** Returns the categories of the text features for which they are known. Of a vocabulary, only the booleans count. */
    Map<String, List<String>> categories() {
        Map<String, List<String>> all = new HashMap<>();
        for (Transform step : steps) {
            if (step instanceof Indicators oneHot) {
                put(oneHot.features(), oneHot.categories(), all);
            } else if (step instanceof CategoryCodes codes) {
                put(codes.features(), codes.indicators().categories(), all);
            } else if (step instanceof WordWeights words) {
                all.putIfAbsent(words.counts().text().name(), booleansOf(words.counts()));
            } else if (step instanceof WordCounts words) {
                all.putIfAbsent(words.text().name(), booleansOf(words));
            }
        }
        return all;
    }

    private static void put(List<Feature> features, List<List<String>> categories, Map<String, List<String>> all) {
        for (int i = 0; i < features.size(); i++) {
            all.putIfAbsent(features.get(i).name(), categories.get(i));
        }
    }

    private static List<String> booleansOf(WordCounts counts) {
        return counts.words().stream()
                .filter(word -> TextValues.truth(word).isPresent())
                .toList();
    }

    /** Returns a copy of a model whose steps accept categories that they have not seen. */
    public static Model allowingUnknownCategories(Model model) {
        return switch (model) {
            case ThresholdModel outer ->
                new ThresholdModel(allowingUnknownCategories(outer.model()), outer.label(), outer.threshold());
            case PreparedModel outer ->
                new PreparedModel(
                        outer.layout(),
                        outer.steps().stream()
                                .map(Transform::allowingUnknownCategories)
                                .toList(),
                        allowingUnknownCategories(outer.model()));
            default -> model;
        };
    }
}
