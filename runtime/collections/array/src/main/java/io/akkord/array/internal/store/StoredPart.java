package io.akkord.array.internal.store;

import io.akkord.array.DType;
import io.akkord.array.Region;
import io.akkord.array.Shapes;
import java.util.Arrays;
import java.util.Optional;

/**
 * A part of an array in files, as the task that reads it has it.
 *
 * @param path or URL of the file or the directory; must mean the same on all workers
 * @param type of the elements when the graph was built
 * @param version of the file, or of the files of the directory. It makes reading a replaced array another task, so that no
 *     graph answers with the result of the former one.
 */
public record StoredPart(String path, DType type, Region region, Optional<String> version) {

    public StoredPart(String path, DType type, Region region) {
        this(path, type, region, Optional.empty());
    }

    /** Refuses what has been replaced by another array since the graph was built. */
    void check(DType typeNow, long... shapeNow) {
        if (typeNow != type || !Arrays.equals(shapeNow, region.whole())) {
            throw new IllegalStateException(
                    ArrayFile.of(path) + " is an array of " + typeNow + " of shape " + Shapes.text(shapeNow)
                            + " now, but was one of " + type + " of shape " + Shapes.text(region.whole())
                            + " when the graph was built; open it again");
        }
    }
}
