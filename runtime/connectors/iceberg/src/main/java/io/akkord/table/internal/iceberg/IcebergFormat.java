package io.akkord.table.internal.iceberg;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.lake.DeletionVector;
import io.akkord.table.internal.lake.LakeFormat;
import io.akkord.table.internal.lake.LakeSnapshot;
import io.akkord.table.internal.lake.LakeSource;
import io.akkord.table.internal.lake.LibraryErrors;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.deletes.PositionDeleteIndex;

/** Apache Iceberg, whose metadata its own library reads. */
public final class IcebergFormat implements LakeFormat {
    @Override
    public String name() {
        return LakeSource.ICEBERG;
    }

    @Override
    public LakeSnapshot open(LakeSource source, Storage storage, Workspace workspace) throws IOException {
        try {
            return new IcebergSnapshot(source, MetadataFile.find(source, storage), storage);
        } catch (RuntimeException e) {
            throw failure(source.location(), e);
        }
    }

    @Override
    public long[] positions(DeletionVector vector, Storage storage) throws IOException {
        StoredFile puffin = storage.stat(vector.location());
        LongStream.Builder positions = LongStream.builder();
        try {
            DeleteFile described = FileMetadata.deleteFileBuilder(PartitionSpec.unpartitioned())
                    .ofPositionDeletes()
                    .withPath(puffin.url())
                    .withFormat(FileFormat.PUFFIN)
                    .withFileSizeInBytes(puffin.size())
                    .withReferencedDataFile(vector.descriptor())
                    .withContentOffset(vector.offset())
                    .withContentSizeInBytes(vector.bytes())
                    .withRecordCount(vector.rows())
                    .build();
            PositionDeleteIndex.deserialize(storage.read(puffin, vector.offset(), vector.bytes()), described)
                    .forEach(positions);
        } catch (RuntimeException e) {
            throw LibraryErrors.of("The deletion vector in " + puffin.url(), e, UnaryOperator.identity());
        }
        return positions.build().toArray();
    }

    static TableException failure(String location, RuntimeException thrown) {
        return LibraryErrors.of("The Iceberg table " + location, thrown, UnaryOperator.identity());
    }
}
