package io.akkord.table.internal.lake;

import io.akkord.storage.Storage;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.util.ServiceLoader;

/** A table format. Its optional module provides it as a service, so that only workers need the format's library. */
public interface LakeFormat {
    /** One of the names in {@link LakeSource}. */
    String name();

    /** Finds the version that a source asks for. Every file is read through {@code storage}. */
    LakeSnapshot open(LakeSource source, Storage storage, Workspace workspace) throws IOException;

    long[] positions(DeletionVector vector, Storage storage) throws IOException;

    static LakeFormat named(String name) {
        return ServiceLoader.load(LakeFormat.class, LakeFormat.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(format -> format.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new TableException(
                        "To read %s table, add io.akkord:akkord-table-%s to the class path of the workers"
                                .formatted(name.equals(LakeSource.DELTA) ? "a Delta Lake" : "an Iceberg", name)));
    }
}
