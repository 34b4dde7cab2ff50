package io.akkord.learn.prepare.internal.fitted;

import io.akkord.image.feature.Feature;
import io.akkord.image.raster.Raster;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import java.util.List;
import java.util.stream.Stream;

/**
 * Has the numbers of some features in place of the pixels of an image.
 *
 * @param width how many numbers these are
 */
public record ImageDescription(Pixels pixels, List<Feature> features, int width) implements Transform {

    /** A feature in {@code model.json}. */
    record Saved(String kind, List<Integer> settings) {

        static Saved of(Feature feature) {
            return feature instanceof Feature.Hog hog
                    ? new Saved("hog", List.of(hog.cell(), hog.block(), hog.orientations()))
                    : new Saved("histogram", List.of(((Feature.Histogram) feature).bins()));
        }

        Feature feature() {
            return switch (kind + "/" + settings.size()) {
                case "hog/3" -> new Feature.Hog(settings.get(0), settings.get(1), settings.get(2));
                case "histogram/1" -> new Feature.Histogram(settings.get(0));
                default -> throw new LearnException("unknown image feature: " + kind + settings);
            };
        }
    }

    public ImageDescription {
        features = List.copyOf(features);
    }

    /** For workers. */
    public static Transform of(Pixels pixels, List<Feature> features) {
        Raster any = Raster.black(pixels.width(), pixels.height(), pixels.channels());
        return new ImageDescription(
                pixels,
                features,
                features.stream().mapToInt(each -> each.of(any).length).sum());
    }

    @Override
    public Layout layout() {
        return Layout.ofShape(width);
    }

    @Override
    public Rows apply(Rows rows) {
        double[] numbers = Rows.allocate(rows.count(), width);
        int at = 0;
        for (int row = 0; row < rows.count(); row++) {
            Raster image = pixels.image(rows.row(row));
            for (Feature feature : features) {
                for (float value : feature.of(image)) {
                    numbers[at++] = value;
                }
            }
        }
        return Rows.of(rows.count(), width, numbers);
    }

    public void write(ModelWriter out) {
        out.setting("features", features.stream().map(Saved::of).toList());
    }

    public static ImageDescription read(ModelReader in) {
        return (ImageDescription) of(
                Pixels.of(in.layout()),
                Stream.of(in.setting("features", Saved[].class))
                        .map(Saved::feature)
                        .toList());
    }
}
