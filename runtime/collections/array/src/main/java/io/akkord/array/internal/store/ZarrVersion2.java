package io.akkord.array.internal.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Understands metadata of version 2 of the Zarr format: the file .zarray. */
final class ZarrVersion2 {

    private ZarrVersion2() {}

    static ZarrArray parse(Map<String, @Nullable Object> json) {
        ElementCode code = ElementCode.parse(String.valueOf(json.get("dtype")));
        int[] chunk = ZarrJson.ints(json, "chunks");
        Object separator = json.get("dimension_separator");
        return new ZarrArray(
                code,
                ZarrJson.longs(json, "shape"),
                new ChunkGrid(chunk),
                new ChunkNames("", separator == null ? "." : separator.toString()),
                coding(json, code, chunk.length),
                FillValue.parse(json.get("fill_value"), code));
    }

    private static ChunkCoding coding(Map<String, @Nullable Object> json, ElementCode code, int rank) {
        List<@Nullable Object> steps = new ArrayList<>();
        if (json.get("filters") instanceof List<?> filters) {
            steps.addAll(filters);
        }
        if (json.get("compressor") != null) {
            steps.add(json.get("compressor"));
        }
        List<ByteCodec> codecs = steps.stream()
                .map(step -> ByteCodec.of(step instanceof Map<?, ?> map ? String.valueOf(map.get("id")) : "" + step))
                .toList();
        ChunkCoding packed = new ChunkCoding.Packed(codecs, new ChunkCoding.Elements(code));
        return "F".equals(json.get("order")) ? ChunkCoding.Transposed.reversed(rank, packed) : packed;
    }
}
