package io.akkord.table.internal.query;

import io.akkord.api.Operation1;
import io.akkord.api.Task;
import io.akkord.storage.internal.OutputFolder;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.stage.Output;
import io.akkord.table.internal.value.Batch;
import io.akkord.table.internal.value.Extent;
import io.akkord.table.internal.write.FilePiece;
import io.akkord.table.internal.write.PartSink;
import io.akkord.table.schema.Column;
import java.util.List;
import java.util.stream.IntStream;

/** The outputs of the actions of a table. */
public final class Outputs {
    private Outputs() {}

    /** All rows for the client. */
    public record Fetched(Sink<Batch> sink) implements Output<Batch, Batch> {
        @Override
        public Task<Batch> of(List<Task<Batch>> partitions) {
            return Batch.joined(partitions);
        }
    }

    /** A file for each partition. */
    public record Folder(PartSink sink, List<Column> columns)
            implements Output<List<OutputFolder.Part>, List<OutputFolder.Part>> {
        @Override
        public Task<List<OutputFolder.Part>> of(List<Task<List<OutputFolder.Part>>> partitions) {
            return Task.combine(PartSink::atLeastOne, sink, columns, Task.gather(partitions));
        }
    }

    /** One Parquet file. */
    public record OneParquet(List<Column> columns) implements Output<Partition, FilePiece> {
        @Override
        public Sink<Partition> sink() {
            return new Rows.Keep();
        }

        @Override
        public Task<FilePiece> of(List<Task<Partition>> partitions) {
            return Task.combine(FilePiece::parquet, columns, Task.gather(partitions));
        }
    }

    /** The rows of each partition as a durable result with a {@link #key}. */
    public record KeptRows() implements Output<Partition, List<Extent>> {
        @Override
        public Sink<Partition> sink() {
            return new Rows.Keep();
        }

        @Override
        public Task<List<Extent>> of(List<Task<Partition>> partitions) {
            return checkpointed(partitions, Extent::ofRows);
        }
    }

    /** The same for the pieces of one text file. */
    public record KeptText(Sink<FilePiece> sink) implements Output<FilePiece, List<Extent>> {
        @Override
        public Task<List<Extent>> of(List<Task<FilePiece>> partitions) {
            return checkpointed(partitions, FilePiece::extent);
        }
    }

    public static String key(int partition) {
        return "partition-" + partition;
    }

    private static <R> Task<List<Extent>> checkpointed(List<Task<R>> results, Operation1<R, Extent> measure) {
        return Task.gather(IntStream.range(0, results.size())
                .mapToObj(i -> results.get(i).withKey(key(i)).checkpointed().map(measure))
                .toList());
    }
}
