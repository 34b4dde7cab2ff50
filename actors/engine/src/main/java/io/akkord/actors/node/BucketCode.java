package io.akkord.actors.node;

import io.akkord.core.graph.ProgramCode;
import io.akkord.core.protocol.CodePart;
import io.akkord.execution.checkpoint.Bucket;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.code.CodeStore;
import io.akkord.execution.code.SharedCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * The code of a cluster whose checkpoints are in a bucket. Nothing can be appended there, so the parts of a file gather on the disk
 * of the coordinator that takes them.
 */
public record BucketCode(Bucket bucket, CodeStore gathered) implements SharedCode {

    /**
     * The code of a cluster, wherever its checkpoints are.
     *
     * @param waits as of {@link Bucket}
     */
    public static SharedCode orDirectory(NodeSettings settings, boolean waits) {
        StoreLocation place = settings.storage().checkpoints();
        return place.directory()
                .<SharedCode>map(CodeStore::among)
                .orElseGet(() -> new BucketCode(
                        new Bucket(new StoreLocation(place.resolve(ProgramCode.FOLDER)), waits),
                        new CodeStore(settings.code().kept())));
    }

    @Override
    public List<String> lacking(List<String> hashes) throws IOException {
        Set<String> there = Set.copyOf(bucket.names(""));
        return hashes.stream().filter(hash -> !there.contains(hash)).toList();
    }

    @Override
    public int take(CodePart part) throws IOException {
        int next = gathered.take(part);
        if (next == CodeStore.WHOLE) {
            bucket.upload(gathered.requireIntact(part.hash()), part.hash());
        }
        return next;
    }

    @Override
    public void copy(String hash, Path to) throws IOException {
        bucket.download(hash, to);
    }

    @Override
    public String toString() {
        return bucket.place().toString();
    }
}
