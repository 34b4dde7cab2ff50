package io.akkord.learn.internal.image;

import io.akkord.bag.internal.flow.Feed;
import io.akkord.image.Image;
import io.akkord.image.OnDamage;
import io.akkord.image.Processed;
import io.akkord.image.raster.ImageException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Feeds images to a model in batches, and keeps a place for each damaged image among the results. */
public final class ImageBatches {

    private ImageBatches() {}

    /**
     * Returns one result for each image, in their order, and computes a batch only when its first result is needed.
     *
     * @param prepare decodes an image
     * @param run returns one result for each prepared image
     */
    public static <P, T> Iterator<Processed<T>> of(
            Iterator<Image> images,
            OnDamage onDamage,
            int size,
            Function<Image, P> prepare,
            Function<List<P>, List<T>> run) {
        Feed<List<Processed<P>>> batches = new Feed<>() {
            @Override
            protected @Nullable List<Processed<P>> advance() {
                List<Processed<P>> batch = new ArrayList<>();
                for (int whole = 0; whole < size && images.hasNext(); ) {
                    Processed<P> prepared = images.next().process(prepare);
                    if (prepared.isDamaged() && onDamage == OnDamage.FAIL) {
                        throw new ImageException(
                                prepared.damage()
                                        + "; to get a result with the error instead, use onDamage(OnDamage.SKIP) or --skip-damaged");
                    }
                    whole += prepared.isDamaged() ? 0 : 1;
                    batch.add(prepared);
                }
                return batch.isEmpty() ? end() : batch;
            }
        };
        return Feed.flatMap(batches, batch -> results(batch, run).iterator());
    }

    private static <P, T> List<Processed<T>> results(List<Processed<P>> batch, Function<List<P>, List<T>> run) {
        List<P> whole =
                batch.stream().map(Processed::value).filter(Objects::nonNull).toList();
        Iterator<T> results =
                whole.isEmpty() ? Collections.emptyIterator() : run.apply(whole).iterator();
        List<Processed<T>> all = new ArrayList<>();
        for (Processed<P> each : batch) {
            all.add(new Processed<>(each.name(), each.isDamaged() ? null : results.next(), each.damage()));
        }
        return all;
    }
}
