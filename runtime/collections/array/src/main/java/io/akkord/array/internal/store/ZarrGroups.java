package io.akkord.array.internal.store;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Refuses to save an array where the metadata of a group would then be wrong, because Akkord writes only that of the array. */
final class ZarrGroups {

    private ZarrGroups() {}

    static void requireIndependent(ArrayFile array) throws IOException {
        if (versionOfGroup(array).isPresent()) {
            throw refusal("it is a Zarr group; save the array under a name in it, such as " + array.resolve("array"));
        }
        try {
            ArrayFile parent = array.parent().orElse(null);
            if (parent == null || versionOfGroup(parent).isEmpty()) {
                return;
            }
            requireNotConsolidated(parent);
            requireNoDimensionNames(firstArrayIn(parent).orElse(array));
        } catch (AccessDeniedException hidden) {
            // The rights may end at the array's directory, so its own metadata has to tell.
        }
        requireNoDimensionNames(array);
    }

    /** A group does not list the arrays of another version. */
    static void requireVersion(ArrayFile array, int version) throws IOException {
        try {
            ArrayFile parent = array.parent().orElse(null);
            int wanted = parent == null ? version : versionOfGroup(parent).orElse(version);
            if (wanted != version) {
                throw refusal("it lies in a group of Zarr version " + wanted + "; save the array in that version");
            }
        } catch (AccessDeniedException hidden) {
            // See above.
        }
    }

    private static void requireNotConsolidated(ArrayFile group) throws IOException {
        if (group.resolve(".zmetadata").exists() || json(group, "zarr.json").get("consolidated_metadata") != null) {
            throw refusal("the group " + group + " has consolidated metadata, which would not describe the new array;"
                    + " save it outside of the group");
        }
        ArrayFile parent = group.parent().orElse(null);
        if (parent != null && versionOfGroup(parent).isPresent()) {
            requireNotConsolidated(parent);
        }
    }

    private static void requireNoDimensionNames(ArrayFile member) throws IOException {
        if (json(member, ".zattrs").containsKey("_ARRAY_DIMENSIONS")
                || json(member, "zarr.json").get("dimension_names") != null) {
            throw refusal(
                    member + " belongs to a dataset with named dimensions, as xarray writes it, which the new array"
                            + " would make unreadable; save it outside of the dataset");
        }
    }

    /** In a dataset, all arrays name their dimensions. */
    private static Optional<ArrayFile> firstArrayIn(ArrayFile group) throws IOException {
        for (String name : group.names()) {
            ArrayFile member = group.resolve(name);
            if (!name.startsWith(".")
                    && !member.exists()
                    && Zarr.exists(member)
                    && versionOfGroup(member).isEmpty()) {
                return Optional.of(member);
            }
        }
        return Optional.empty();
    }

    private static Optional<Integer> versionOfGroup(ArrayFile directory) throws IOException {
        if (directory.exists()) {
            return Optional.empty();
        }
        return directory.resolve(".zgroup").exists()
                ? Optional.of(2)
                : "group".equals(json(directory, "zarr.json").get("node_type")) ? Optional.of(3) : Optional.empty();
    }

    private static Map<String, @Nullable Object> json(ArrayFile directory, String name) throws IOException {
        ArrayFile file = directory.resolve(name);
        try {
            return file.exists() ? ZarrJson.object(file.text()) : Map.of();
        } catch (NoSuchFileException movedByAnotherWrite) {
            return Map.of();
        } catch (IllegalArgumentException e) {
            throw refusal(file + " cannot be read: " + e.getMessage());
        }
    }

    private static IOException refusal(String why) {
        return new FileSystemException(null, null, why);
    }
}
