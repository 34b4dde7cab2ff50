package io.akkord.simulation.workload;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The sizes of files, each by its id; where it is told several times, the largest. */
final class FileSizes {

    private final Map<String, Double> bytes = new HashMap<>();
    private final Set<String> ofOldField = new HashSet<>();

    void add(String id, WfFile file) {
        if (file.bytes() >= 0) {
            bytes.merge(id, file.bytes(), Math::max);
        }
        if (file.oldField()) {
            ofOldField.add(id);
        }
    }

    /** Negative if it is not told. */
    double bytes(String id) {
        return bytes.getOrDefault(id, -1.0);
    }

    boolean isMissing(String id) {
        return !bytes.containsKey(id);
    }

    /** Whether the field with the size is the one that bytes and kilobytes were written to. */
    boolean isOfOldField(String id) {
        return ofOldField.contains(id);
    }
}
