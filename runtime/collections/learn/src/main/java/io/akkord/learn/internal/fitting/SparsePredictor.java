package io.akkord.learn.internal.fitting;

import io.akkord.learn.data.Rows;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.model.Predictor;
import java.util.function.Function;

/** A predictor that takes sparse rows as well as dense ones. */
public record SparsePredictor(Function<Rows, Predictions> function) implements Predictor {

    @Override
    public Predictions predict(Rows rows) {
        return function.apply(rows);
    }

    @Override
    public boolean takesSparse() {
        return true;
    }
}
