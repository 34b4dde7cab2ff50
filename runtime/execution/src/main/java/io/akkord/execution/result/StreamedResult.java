package io.akkord.execution.result;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Holds;
import io.akkord.api.internal.scratch.ScratchFile;
import io.akkord.core.graph.PartColumn;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.encoded.EncodedParts;
import io.akkord.execution.value.encoded.EncodedSource;
import io.akkord.execution.value.encoded.EncodedValue;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Reads a result that has blobs in files or is too large for an array, or a part of it, without holding its bytes together.
 * The reader gets holds of its own, so the result may be spilled or released meanwhile. Empty means that it is gone or damaged.
 */
record StreamedResult(HeldResult held, ValueCodec codec) {
    /** For the task that this thread runs. */
    Optional<Stored> get(int part, boolean shares) {
        return inMemory(part)
                .filter(value -> WorkerEnvironment.holds().add(filesOf(value)))
                .map(value -> new Stored(value.read(codec, shares)))
                .or(() -> spilled(part).map(source -> new Stored(source.decode(codec))));
    }

    Optional<EncodedValue> encoded(int part) {
        return inMemory(part)
                .flatMap(value -> encode(value, part))
                .or(() -> spilled(part).map(EncodedSource::toSend));
    }

    private Optional<EncodedValue> encode(ResultSnapshot value, int part) {
        List<ScratchFile> files = filesOf(value);
        if (!files.stream().allMatch(ScratchFile::isIntact)) {
            return Optional.empty();
        }
        EncodedValue encoded = part == PartColumn.WHOLE
                ? new EncodedValue(held.sizeOf(value, codec), value.content(codec))
                : StoredParts.encode(value, codec);
        return Optional.of(new EncodedValue(encoded.size(), stream -> {
            try (Holds sending = new Holds()) {
                EncodedValue present = sending.add(files)
                        ? encoded
                        : spilled(part)
                                .orElseThrow(() -> new IOException("the result was just removed"))
                                .toSend();
                return present.content().writeTo(stream);
            }
        }));
    }

    private List<ScratchFile> filesOf(ResultSnapshot value) {
        return held.hasBlobs() ? value.measure(codec).files() : List.of();
    }

    private Optional<ResultSnapshot> inMemory(int part) {
        held.touch();
        return Optional.ofNullable(held.view().value()).map(value -> value.select(part));
    }

    private Optional<EncodedSource> spilled(int part) {
        return Optional.ofNullable(held.view().file())
                .flatMap(file -> part == PartColumn.WHOLE
                        ? file.source()
                        : file.readParts(new int[] {part})
                                .map(only -> only.getFirst())
                                .or(() -> file.source().map(whole -> EncodedParts.absent(part, whole))));
    }
}
