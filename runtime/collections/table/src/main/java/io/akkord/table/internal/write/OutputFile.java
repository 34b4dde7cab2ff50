package io.akkord.table.internal.write;

import io.akkord.storage.Storage;
import io.akkord.table.internal.source.csv.CsvOutput;
import io.akkord.table.internal.value.Printable;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.OutputFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Makes a file of the pieces that the engine has written, and corrects what would be invalid or be read back differently.
 *
 * @param isJsonArray whether JSON is one array instead of an object on each line
 */
public record OutputFile(OutputFormat format, List<Column> columns, boolean isJsonArray, CsvOutput.Target target) {
    private static final System.Logger LOG = System.getLogger("io.akkord.table.Tables");

    /** @param pieces those of CSV are read twice, because its header depends on all rows */
    public void write(List<CsvOutput.Bytes> pieces, OutputStream out, Consumer<String> warnings) throws IOException {
        if (format == OutputFormat.JSON && (isJsonArray || ValidJson.mayBeNeeded(columns))) {
            ValidJson json = new ValidJson(out, isJsonArray);
            copy(pieces, json);
            // After a failure the array stays open, so that nobody takes it for complete.
            json.close();
        } else if (isCsv(format)) {
            new CsvOutput(columns, format, pieces)
                    .requoted(target, warnings)
                    .orElse(same -> copy(pieces, same))
                    .writeTo(out);
        } else {
            copy(pieces, out);
        }
    }

    /** The content for a part of a folder, in which the engine has quoted all text. */
    static Storage.Content ofPart(OutputFormat format, List<Column> columns, Path file) {
        return out -> new OutputFile(format, columns, false, CsvOutput.Target.PART)
                .write(
                        List.of(() -> Files.newInputStream(file)),
                        out,
                        warning -> LOG.log(System.Logger.Level.WARNING, Printable.line(warning)));
    }

    public static boolean isCsv(OutputFormat format) {
        return format == OutputFormat.CSV || format == OutputFormat.TSV;
    }

    private static void copy(List<CsvOutput.Bytes> pieces, OutputStream out) throws IOException {
        for (CsvOutput.Bytes piece : pieces) {
            try (InputStream in = piece.open()) {
                in.transferTo(out);
            }
        }
    }
}
