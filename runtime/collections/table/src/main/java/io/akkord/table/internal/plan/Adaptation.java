package io.akkord.table.internal.plan;

import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.stage.Plan;
import io.akkord.table.internal.stage.Stage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.zip.DeflaterInputStream;

/**
 * What is needed to plan a query again with the real sizes of its first stages.
 *
 * @param enginePlans the engine's plan for each definition that has one. They are recorded, because they hold the values of functions
 *     such as {@code now()}
 * @param finalStages so many stages of the first plan do not depend on a measurement
 * @param slots of the worker that made the first plan
 */
public record Adaptation(List<Source> sources, Map<Integer, String> enginePlans, int finalStages, int slots) {
    private static final int MOST_TASKS = 10_000;
    private static final int MOST_COMPRESSED_BYTES = 48 << 10;

    /** What the planner uses of a listing. */
    public record Source(TableFacts facts, int partitions, int pathColumns) {
        static List<Source> of(List<TableSource.Listing> listings) {
            return listings.stream()
                    .map(listing ->
                            new Source(listing.facts(), listing.partitions().size(), listing.pathColumns()))
                    .toList();
        }
    }

    /** Whether the stages of a plan leave enough room within the 256 KiB that one task may add to its graph. */
    static boolean isPossible(Plan plan) throws IOException {
        if (plan.stages().stream().mapToInt(Stage::tasks).sum() > MOST_TASKS) {
            return false;
        }
        byte[] text = plan.stages().toString().getBytes(StandardCharsets.UTF_8);
        try (InputStream compressed = new DeflaterInputStream(new ByteArrayInputStream(text))) {
            return text.length <= MOST_COMPRESSED_BYTES || compressed.readAllBytes().length <= MOST_COMPRESSED_BYTES;
        }
    }
}
