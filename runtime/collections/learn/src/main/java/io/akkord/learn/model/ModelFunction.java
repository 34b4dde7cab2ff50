package io.akkord.learn.model;

import io.akkord.image.Image;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.internal.image.FittedImage;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;

/**
 * Maps rows to predictions with a model that stays loaded. The function is thread-safe and validates its input. Close
 * the function when it is no longer needed; later calls throw an {@link IllegalStateException}.
 */
public final class ModelFunction implements Function<Rows, Predictions>, AutoCloseable {

    private final Layout layout;
    private final Target target;
    private final Optional<ImagePreprocessing> images;
    private final Predictor predictor;
    private final ReadWriteLock use = new ReentrantReadWriteLock();
    private boolean closed;

    ModelFunction(Layout layout, Target target, Optional<ImagePreprocessing> images, Predictor predictor) {
        this.layout = layout;
        this.target = target;
        this.images = images;
        this.predictor = predictor;
    }

    /** Predicts one image of any size, like {@link Model#predict(Image)}. */
    public Predictions apply(Image image) {
        return apply(Rows.of(FittedImage.row(image, Pixels.of(layout), images)));
    }

    @Override
    public Predictions apply(Rows rows) {
        rows.requireFit(layout);
        use.readLock().lock();
        try {
            if (closed) {
                throw new IllegalStateException("the model's function is closed; ask the model for a new one");
            }
            if (rows.count() == 0) {
                return Predictions.of(target, new double[0]);
            }
            return !rows.isSparse() || predictor.takesSparse()
                    ? predictor.predict(rows)
                    : Predictions.joined(DataAccess.INSTANCE
                            .denseSlices(rows)
                            .map(predictor::predict)
                            .toList());
        } finally {
            use.readLock().unlock();
        }
    }

    /**
     * Waits for running predictions to finish and then releases the model's resources. Repeated calls have no effect.
     */
    @Override
    public void close() {
        use.writeLock().lock();
        try {
            if (!closed) {
                closed = true;
                predictor.close();
            }
        } finally {
            use.writeLock().unlock();
        }
    }
}
