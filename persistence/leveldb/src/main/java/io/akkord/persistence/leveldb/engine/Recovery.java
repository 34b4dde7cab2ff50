package io.akkord.persistence.leveldb.engine;

import io.akkord.persistence.leveldb.file.Batch;
import io.akkord.persistence.leveldb.file.FileNames;
import io.akkord.persistence.leveldb.file.KeyVersion;
import io.akkord.persistence.leveldb.file.LogFile;
import io.akkord.persistence.leveldb.file.Manifest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.iq80.leveldb.Options;

/**
 * Reads what a directory holds. Like the native library, it skips the records of a log that are torn or do not match their
 * checksums, unless the options ask for paranoid checks. The journal's high-water marks show whether that lost a commit.
 */
final class Recovery {

    private Recovery() {}

    static Contents read(Directory directory, Options options) throws IOException {
        Manifest manifest = directory.open(options);
        MemoryTable logged = new MemoryTable(manifest.firstLog());
        long lastSequence = manifest.lastSequence();
        for (String name : directory.names()) {
            if (FileNames.isLog(name) && FileNames.number(name) >= manifest.firstLog()) {
                for (KeyVersion version : versions(directory, name, options.paranoidChecks())) {
                    logged.add(version);
                    lastSequence = Math.max(lastSequence, version.sequence());
                }
            }
        }
        return new Contents(logged, new Levels(manifest.tables().values()), lastSequence);
    }

    private static List<KeyVersion> versions(Directory directory, String name, boolean isParanoid) throws IOException {
        LogFile log = LogFile.read(directory.path().resolve(name));
        if (isParanoid && !log.damages().isEmpty()) {
            throw new Corruption(log.damages().getFirst());
        }
        List<KeyVersion> versions = new ArrayList<>();
        for (LogFile.Entry entry : log.entries()) {
            Optional<List<KeyVersion>> batch = Batch.decode(entry.bytes());
            if (isParanoid && batch.isEmpty()) {
                throw new Corruption(name, entry.offset(), "the record is not a batch of writes");
            }
            batch.ifPresent(versions::addAll);
        }
        return versions;
    }
}
