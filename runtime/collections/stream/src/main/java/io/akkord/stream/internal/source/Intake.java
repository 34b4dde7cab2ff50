package io.akkord.stream.internal.source;

import io.akkord.stream.internal.time.Watermark;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What reading has found in a batch. It is recorded, so a batch that is repeated with changed code closes the same windows.
 *
 * @param pasts by the rank of their split
 * @param watermarks by the id of their source. A single reader leaves it empty
 */
public record Intake(long records, Map<Integer, SplitHistory> pasts, Map<Integer, Watermark> watermarks) {

    public static final Intake NOTHING = new Intake(0, Map.of(), Map.of());

    static Intake sum(List<Intake> readers, Map<Integer, Watermark> watermarks) {
        Map<Integer, SplitHistory> pasts = new TreeMap<>();
        readers.forEach(reader -> pasts.putAll(reader.pasts));
        return new Intake(readers.stream().mapToLong(Intake::records).sum(), pasts, watermarks);
    }

    /** The lowest watermark among those of these sources that the batch knows. */
    public Watermark watermark(Collection<Integer> sources) {
        return sources.stream()
                .flatMap(source -> Stream.ofNullable(watermarks.get(source)))
                .reduce(Watermark::min)
                .orElse(Watermark.NONE);
    }

    public Watermark watermark(int source) {
        return watermark(List.of(source));
    }
}
