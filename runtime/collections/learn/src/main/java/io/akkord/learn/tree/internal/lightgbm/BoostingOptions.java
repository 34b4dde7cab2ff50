package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Split;
import io.akkord.learn.internal.fitting.InnerSplits;
import java.util.List;
import java.util.Optional;

/**
 * The optional settings of boosting.
 *
 * @param patience after so many rounds without a better validation loss the training stops; 0 if it never stops early
 * @param validationShare is 0 unless it was given
 * @param categories the numeric features that are categories
 */
public record BoostingOptions(
        Optional<BoostingLoss> loss,
        int patience,
        double validationShare,
        Optional<Dataset> validation,
        Optional<List<String>> categories) {

    public static final BoostingOptions NONE =
            new BoostingOptions(Optional.empty(), 0, 0, Optional.empty(), Optional.empty());

    private static final double USUAL_SHARE = 0.1;

    public BoostingOptions withLoss(BoostingLoss value) {
        return new BoostingOptions(Optional.of(value), patience, validationShare, validation, categories);
    }

    public BoostingOptions withPatience(int value) {
        return new BoostingOptions(loss, value, validationShare, validation, categories);
    }

    public BoostingOptions withValidation(double share, Optional<Dataset> rows) {
        return new BoostingOptions(loss, patience, share, rows, categories);
    }

    public BoostingOptions withCategories(List<String> value) {
        return new BoostingOptions(loss, patience, validationShare, validation, Optional.of(value));
    }

    /** Returns the training and the validation rows, if there are to be any of the latter. */
    public Optional<Split> split(Dataset data, long seed) {
        if (validation.isPresent()) {
            requireLike(data, validation.get());
            return Optional.of(new Split(data, validation.get()));
        }
        return patience == 0 && validationShare == 0
                ? Optional.empty()
                : Optional.of(InnerSplits.validation(data, validationShare == 0 ? USUAL_SHARE : validationShare, seed));
    }

    private static void requireLike(Dataset training, Dataset given) {
        if (given.target().kind() != training.target().kind()
                || !training.target().classes().containsAll(given.target().classes())) {
            throw new LearnException(
                    "the validation rows have the labels " + given.target() + ", but the training rows have "
                            + training.target() + "; give validation rows with labels that the training has");
        }
        training.stored().requireSameAs(given.stored());
        if (given.transforms().size() > training.transforms().size()) {
            throw new LearnException(
                    "the validation rows have steps that the training rows lack; give them as they are stored");
        }
    }
}
