package io.akkord.table.internal.iceberg;

import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.apache.iceberg.Files;
import org.apache.iceberg.LocationProviders;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.LocationProvider;
import org.apache.iceberg.io.OutputFile;

/** Lets Iceberg's own library commit to a local folder, with the names that a catalog would choose. */
final class FolderOperations implements TableOperations, FileIO {
    private final Path folder;
    private TableMetadata current;
    private int commits;

    FolderOperations(Path folder) {
        this.folder = folder;
    }

    @Override
    public TableMetadata current() {
        return current;
    }

    @Override
    public TableMetadata refresh() {
        return current;
    }

    @Override
    public void commit(TableMetadata base, TableMetadata next) {
        String file = metadataFileLocation("%05d-%s.metadata.json".formatted(commits++, UUID.randomUUID()));
        TableMetadataParser.write(next, newOutputFile(file));
        current = TableMetadataParser.read(this, file);
    }

    @Override
    public FileIO io() {
        return this;
    }

    @Override
    public String metadataFileLocation(String name) {
        return folder + "/metadata/" + name;
    }

    @Override
    public LocationProvider locationProvider() {
        return LocationProviders.locationsFor(folder.toString(), Map.of());
    }

    @Override
    public InputFile newInputFile(String path) {
        return Files.localInput(path);
    }

    @Override
    public OutputFile newOutputFile(String path) {
        return Files.localOutput(path);
    }

    @Override
    public void deleteFile(String path) {
        Path.of(path).toFile().delete();
    }
}
