package io.akkord.learn.internal.convert;

import io.akkord.bag.internal.flow.Feed;
import io.akkord.image.Image;
import io.akkord.image.OnDamage;
import io.akkord.image.Processed;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Rows;
import io.akkord.learn.internal.image.FittedImage;
import io.akkord.learn.internal.image.ImageBatches;
import io.akkord.learn.internal.image.ImageTable;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ModelFunction;
import io.akkord.storage.StoredFile;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Predicts the images of a partition, and returns a row for each. Only a few of them are decoded at a time. */
public record ImagePredictions(PredictionColumns predicted, OnDamage onDamage) {

    private static final int MOST_NUMBERS_AT_ONCE = 1 << 20;

    public List<Column> columns() {
        return ImageTable.columns(predicted.all(), onDamage);
    }

    public Partition ofFiles(Model model, List<StoredFile> files) throws IOException, SQLException {
        return rows(model, Feed.map(files.iterator(), ImageFiles::read));
    }

    /** Does the same in stored graphs, which ignore transparency and further pages. */
    public Partition ofAnyFiles(Model model, List<StoredFile> files) throws IOException, SQLException {
        return rows(model, Feed.map(files.iterator(), file -> ImageFiles.withoutLayers(ImageFiles.read(file))));
    }

    public Partition ofImages(Model model, List<Image> images) throws IOException, SQLException {
        return rows(model, images.iterator());
    }

    private Partition rows(Model model, Iterator<Image> images) throws IOException, SQLException {
        Pixels pixels = Pixels.of(model.layout());
        int atOnce = Math.max(1, MOST_NUMBERS_AT_ONCE / pixels.layout().width());
        List<Processed<List<?>>> rows = new ArrayList<>();
        try (ModelFunction function = model.function()) {
            ImageBatches.of(
                            images,
                            onDamage,
                            atOnce,
                            image -> FittedImage.row(image, pixels, model.imagePreprocessing()),
                            batch -> predicted.cells(function.apply(Rows.of(batch.toArray(double[][]::new)))))
                    .forEachRemaining(rows::add);
        }
        return new ImageTable(columns(), onDamage).ofCells(rows);
    }
}
