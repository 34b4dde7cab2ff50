package io.akkord.learn.vision.internal;

import io.akkord.image.Image;
import io.akkord.image.raster.Box;
import io.akkord.image.raster.Mask;
import io.akkord.learn.vision.Decoder;
import io.akkord.learn.vision.Gallery;
import io.akkord.learn.vision.Label;
import io.akkord.table.schema.Column;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says how the result for one image becomes flat rows, and how it is drawn. */
public sealed interface Report<T> {

    /** Returns the columns that follow the file. */
    List<Column> columns();

    /** Returns at least one row, so that each image appears in the table. */
    List<List<?>> rows(T result);

    Image drawn(Image image, T result);

    private static List<List<?>> ranked(List<Label> labels) {
        return IntStream.range(0, labels.size())
                .<List<?>>mapToObj(
                        i -> List.of(i + 1, labels.get(i).name(), labels.get(i).score()))
                .toList();
    }

    private static Image captioned(Image image, Label label) {
        return image.withCaption(String.format(Locale.ROOT, "%s %.2f", label.name(), label.score()));
    }

    private static List<Column> columns(String... namesAndTypes) {
        return Stream.of(namesAndTypes)
                .map(column -> column.split(" ", 2))
                .map(parts -> new Column(parts[0], parts[1]))
                .toList();
    }

    record OfLabels() implements Report<List<Label>> {
        @Override
        public List<Column> columns() {
            return Report.columns("rank INTEGER", "label VARCHAR", "score DOUBLE");
        }

        @Override
        public List<List<?>> rows(List<Label> labels) {
            return ranked(labels);
        }

        @Override
        public Image drawn(Image image, List<Label> labels) {
            return captioned(image, labels.getFirst());
        }
    }

    record OfBoxes() implements Report<List<Box>> {
        @Override
        public List<Column> columns() {
            return Report.columns(
                    "label VARCHAR", "score DOUBLE", "x DOUBLE", "y DOUBLE", "width DOUBLE", "height DOUBLE");
        }

        @Override
        public List<List<?>> rows(List<Box> boxes) {
            return boxes.isEmpty()
                    ? List.of(Collections.nCopies(columns().size(), null))
                    : boxes.stream()
                            .<List<?>>map(box ->
                                    List.of(box.label(), box.score(), box.x(), box.y(), box.width(), box.height()))
                            .toList();
        }

        @Override
        public Image drawn(Image image, List<Box> boxes) {
            return image.withBoxes(boxes);
        }
    }

    record OfMask() implements Report<Mask> {
        @Override
        public List<Column> columns() {
            return Report.columns("label VARCHAR", "pixels BIGINT", "share DOUBLE");
        }

        @Override
        public List<List<?>> rows(Mask mask) {
            List<List<?>> rows = new ArrayList<>();
            for (String name : new LinkedHashSet<>(mask.classes())) {
                long area = mask.area(name);
                if (area > 0) {
                    rows.add(List.of(name, area, (double) area / mask.width() / mask.height()));
                }
            }
            return rows;
        }

        @Override
        public Image drawn(Image image, Mask mask) {
            return image.withMask(mask);
        }
    }

    record OfEmbedding() implements Report<float[]> {
        @Override
        public List<Column> columns() {
            return List.of(Decoder.embedding().column());
        }

        @Override
        public List<List<?>> rows(float[] embedding) {
            return List.of(List.of((Object) embedding));
        }

        @Override
        public Image drawn(Image image, float[] embedding) {
            return image;
        }
    }

    record OfMatches(Gallery gallery, int count) implements Report<float[]> {
        @Override
        public List<Column> columns() {
            return Report.columns("rank INTEGER", "match VARCHAR", "similarity DOUBLE");
        }

        @Override
        public List<List<?>> rows(float[] embedding) {
            return ranked(gallery.nearest(embedding, count));
        }

        @Override
        public Image drawn(Image image, float[] embedding) {
            return captioned(image, gallery.nearest(embedding, 1).getFirst());
        }
    }
}
