package io.akkord.legacy.value;

import java.util.Map;
import java.util.Optional;

/** The changes of the records of images. */
final class ImageRecords {

    private static final String KEEPS_DEPTH = "keepsDepth";

    static final Map<String, RecordChange> CHANGES = Map.of(
            "io.akkord.image.Work",
            RecordChange.ofMembers(
                    work -> work.with(
                            KEEPS_DEPTH,
                            work.<Optional<Boolean>>get(KEEPS_DEPTH).orElse(false)),
                    work -> work.without("refusesLoss", "inputs")
                            .with(
                                    KEEPS_DEPTH,
                                    Optional.of(work.get(KEEPS_DEPTH)).filter(Boolean.TRUE::equals))),
            "io.akkord.image.ImageReading$OfFiles",
            RecordChange.ofAdded("keepsLayers"),
            "io.akkord.image.ImageReading$OfPipeline",
            RecordChange.ofAdded("keepsLayers", "inputs"),
            "io.akkord.image.ImageWriting",
            RecordChange.ofAdded("refusesLoss"),
            "io.akkord.image.tile.TileFile",
            RecordChange.ofAdded("layers", "version"));

    private ImageRecords() {}
}
