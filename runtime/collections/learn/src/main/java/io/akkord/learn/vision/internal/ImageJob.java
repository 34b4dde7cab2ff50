package io.akkord.learn.vision.internal;

import io.akkord.api.Operation1;
import io.akkord.api.Task;
import io.akkord.bag.Bag;
import io.akkord.image.Image;
import io.akkord.image.OnDamage;
import io.akkord.image.Processed;
import io.akkord.image.raster.Mask;
import io.akkord.learn.internal.image.ImageTable;
import io.akkord.learn.vision.ImageModel;
import io.akkord.storage.Storage;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Predicts the images of a partition and returns their rows. Each image is drawn as soon as its result is known, into
 * directories that the caller has found empty or may overwrite.
 *
 * @param root the directory whose subdirectories the written files keep
 * @param drawings the directory for photos with their results, or the empty string
 * @param masks the directory for images of class indexes, or the empty string
 */
public record ImageJob<T>(ImageModel<T> model, Report<T> report, String root, String drawings, String masks)
        implements Operation1<Stream<Image>, Stream<Processed<List<?>>>> {

    private static final int IMAGES_AT_ONCE = 16;

    public Table table(Tables tables, Bag<Image> images, OnDamage onDamage) {
        List<Column> results = Stream.concat(Stream.of(ImageTable.FILE), report.columns().stream())
                .toList();
        ImageTable table = new ImageTable(ImageTable.columns(results, onDamage), onDamage);
        ImageJob<T> job = new ImageJob<>(model.onDamage(onDamage), report, root, drawings, masks);
        return ImageTable.of(
                tables,
                table.columns(),
                images.mapPartitions(job).partitions().stream()
                        .map(rows -> Task.combine(ImageTable::ofCells, Task.literal(table), rows))
                        .toList());
    }

    @Override
    public Stream<Processed<List<?>>> apply(Stream<Image> images) throws IOException {
        List<Processed<List<?>>> rows = new ArrayList<>();
        List<Image> some = new ArrayList<>();
        for (Iterator<Image> all = images.iterator(); all.hasNext(); ) {
            some.add(all.next());
            if (some.size() == IMAGES_AT_ONCE || !all.hasNext()) {
                List<Processed<T>> results = model.predict(some);
                for (int i = 0; i < some.size(); i++) {
                    add(some.get(i), results.get(i), rows);
                }
                some.clear();
            }
        }
        return rows.stream();
    }

    private void add(Image image, Processed<T> result, List<Processed<List<?>>> rows) throws IOException {
        T value = result.value();
        if (value == null) {
            rows.add(new Processed<>(result.name(), null, result.damage()));
            return;
        }
        report.rows(value).forEach(cells -> rows.add(new Processed<>(result.name(), cells, "")));
        if (!drawings.isEmpty()) {
            report.drawn(image, value).replace(target(drawings, image, ".jpg"));
        }
        if (!masks.isEmpty() && value instanceof Mask mask) {
            Image.of(image.name(), mask.raster()).replace(target(masks, image, ".png"));
        }
    }

    /** The extension is appended unless it is the name's only one, so two images never get the same file. */
    private String target(String folder, Image image, String ending) {
        String name = image.relativeTo(root).name();
        return Storage.resolve(folder, name.matches("(?s)(.*/)?[^./]+\\" + ending) ? name : name + ending);
    }
}
