package io.akkord.stream.table;

import io.akkord.storage.Storage;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.file.RollingFiles;
import io.akkord.stream.internal.FileSink;
import io.akkord.stream.internal.files.OutputFiles;
import io.akkord.stream.internal.files.ParquetFormat;
import io.akkord.stream.internal.files.Partitioning;
import io.akkord.table.internal.value.TypeInference;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * Writes each non-empty batch of a stream exactly once, as a Parquet file that appears atomically. Use {@link #rolling}
 * to produce fewer, larger files.
 *
 * @param <R> the type of the records
 * @param folder the path or URL of the output directory
 * @param columns the schema of the files
 */
public record ParquetFiles<R extends Record>(String folder, List<Column> columns) implements Sink<R>, FileSink {

    /**
     * Returns a sink that writes to the given directory. Decimals are stored with nine decimal places, and times with
     * microsecond precision. A record with a more precise value is a poison record.
     *
     * @param folder a path or URL that the workers allow in {@code akkord.files.allow}
     * @param type the record class, whose components become the columns
     */
    public static <R extends Record> ParquetFiles<R> in(String folder, Class<R> type) {
        return new ParquetFiles<>(Storage.absolute(folder), TypeInference.columns(type, List.of()));
    }

    /**
     * Returns a sink that combines many batches in each file and supports partitioned directories.
     *
     * @param fileBytes the size at which a file is published; measured as JSON, so the Parquet file is smaller
     * @param interval the maximum time for which a record stays unpublished; zero publishes every batch
     */
    public RollingFiles<R> rolling(long fileBytes, Duration interval) {
        return new RollingFiles<>(
                folder, new ParquetFormat(columns), fileBytes, interval.toMillis(), Partitioning.NONE);
    }

    @Override
    public void write(BatchId batch, List<? extends R> records) throws IOException, SQLException {
        ParquetFormat format = new ParquetFormat(columns).fitting(records);
        OutputFiles.create(OutputFiles.ofBatch(folder, batch, format), format.content(records));
    }

    @Override
    public OptionalLong lastBatch(String series) throws IOException {
        return OutputFiles.lastBatch(folder, series);
    }
}
