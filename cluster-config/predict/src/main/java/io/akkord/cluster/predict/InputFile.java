package io.akkord.cluster.predict;

import io.akkord.array.NumpyFiles;
import io.akkord.image.Images;
import io.akkord.learn.Inference;
import io.akkord.learn.data.Layout;
import io.akkord.storage.Compression;
import io.akkord.storage.Storage;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.engine.Sql;
import io.akkord.table.format.CsvOptions;
import io.akkord.table.schema.Column;
import io.akkord.table.value.Names;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What is to be predicted, as the command line names it.
 *
 * @param wanted what the model takes
 */
record InputFile(String text, Layout wanted) {

    Table predicted(Inference inference, Tables tables) throws IOException {
        if (text.matches("(?is)read_\\w+\\s*\\(.*\\)")) {
            return inference.predict(tables.sql("from " + text));
        } else if (text.toLowerCase(Locale.ROOT).endsWith(".npy")) {
            return inference.predictAsTable(NumpyFiles.open(text));
        }
        return isOfImages() ? inference.predictImages(text) : inference.predict(table(tables));
    }

    private boolean isOfImages() throws IOException {
        boolean takesImages = wanted.shape().size() == 3 && wanted.names().isEmpty();
        return Images.isImage(text) || (takesImages && isFolder());
    }

    private boolean isFolder() throws IOException {
        Storage storage = Storage.unguarded();
        return storage.find(text).isEmpty() && !storage.names(text).isEmpty();
    }

    /** A text of the training stays one, also where all values of this file look like numbers or dates. */
    private Table table(Tables tables) {
        Table guessed = tables.sql("from " + Sql.text(text));
        if (wanted.texts().isEmpty() || !Compression.withoutEnding(text).matches("(?is).*\\.(csv|tsv|tab)")) {
            return guessed;
        }
        Map<String, String> texts = guessed.schema().stream()
                .filter(column -> !column.type().equals("VARCHAR") && Names.indexOf(column.name(), wanted.texts()) >= 0)
                .collect(Collectors.toMap(Column::name, column -> "VARCHAR"));
        return texts.isEmpty()
                ? guessed
                : tables.csv(text, CsvOptions.defaults().types(texts));
    }
}
