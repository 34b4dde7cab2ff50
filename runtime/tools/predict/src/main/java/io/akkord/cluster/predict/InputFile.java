package io.akkord.cluster.predict;

import io.akkord.array.NumpyFiles;
import io.akkord.image.Images;
import io.akkord.learn.Inference;
import io.akkord.learn.data.Layout;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.StorageAccess;
import io.akkord.storage.internal.store.Location;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.format.CsvOptions;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What is to be predicted, as the command line names it. */
record InputFile(String text) {

    /** @param wanted what the model takes */
    Table predicted(Inference inference, Tables tables, Layout wanted) throws IOException {
        if (text.matches("(?is)read_\\w+\\s*\\(.*\\)")) {
            return inference.predict(tables.sql("from " + text));
        } else if (text.toLowerCase(Locale.ROOT).endsWith(".npy")) {
            return inference.predictAsTable(NumpyFiles.open(text));
        }
        return isOfImages(wanted) ? inference.predictImages(text) : inference.predict(table(tables, wanted));
    }

    boolean isOfImages(Layout wanted) throws IOException {
        boolean takesImages = wanted.shape().size() == 3 && wanted.names().isEmpty();
        return Images.isImage(text)
                || (takesImages && (text.matches("(?is).*(\\*|\\}|\\.hei[cf]|\\.avif)") || isFolder()));
    }

    /** Returns the absolute directory that contains all images. */
    String folder() throws IOException {
        String place = Storage.absolute(text);
        if (isFolder()) {
            return place;
        }
        return Storage.unguarded().find(text).isPresent()
                ? place.replaceFirst("(?s)\\?.*", "").replaceFirst("[^/]*$", "")
                : place.replaceFirst("(?s)[^/]*[*?{\\[].*", "");
    }

    /** Returns whether files that are written to a directory could be taken for input, or replace it. */
    boolean mayContain(String directory) throws IOException {
        Location images = Location.of(folder());
        Location written = Location.of(directory);
        return images.contains(written) && (Storage.unguarded().find(text).isEmpty() || written.contains(images));
    }

    private boolean isFolder() throws IOException {
        Storage storage = Storage.unguarded();
        return storage.find(text).isEmpty() && !storage.names(text).isEmpty();
    }

    /**
     * The model knows better than a guess: a text stays one where all its values look like numbers, and a cell that is no number is
     * named with its row.
     */
    private Table table(Tables tables, Layout wanted) {
        Table guessed = tables.sql("from " + Sql.text(text));
        if (!StorageAccess.INSTANCE.withoutEnding(text).matches("(?is).*\\.(csv|tsv|tab)")) {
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
        return types.isEmpty() ? guessed : tables.csv(text, CsvOptions.DEFAULT.withTypes(types));
    }
}
