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
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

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

    boolean isOfImages() throws IOException {
        boolean takesImages = wanted.shape().size() == 3 && wanted.names().isEmpty();
        return Images.isImage(text) || (takesImages && isFolder());
    }

    private boolean isFolder() throws IOException {
        Storage storage = Storage.unguarded();
        return storage.find(text).isEmpty() && !storage.names(text).isEmpty();
    }

    /**
     * The model knows better than a guess: a text stays one where all its values look like numbers, and a cell that is no number is
     * named with its row.
     */
    private Table table(Tables tables) {
        Table guessed = tables.sql("from " + Sql.text(text));
        if (!Compression.withoutEnding(text).matches("(?is).*\\.(csv|tsv|tab)")) {
            return guessed;
        }
        List<String> numbers = wanted.numbers().stream()
                .filter(name -> wanted.timeType(name).isEmpty())
                .toList();
        Map<String, String> types = new HashMap<>();
        for (Column column : guessed.schema()) {
            boolean isText = column.type().equals("VARCHAR");
            if (Names.indexOf(column.name(), isText ? numbers : wanted.texts()) >= 0) {
                types.put(column.name(), isText ? "DOUBLE" : "VARCHAR");
            }
        }
        return types.isEmpty()
                ? guessed
                : tables.csv(text, CsvOptions.defaults().types(types));
    }
}
