package io.akkord.array.internal.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Understands metadata of version 2 of the Zarr format: the file .zarray. */
final class ZarrVersion2 {

    /** The entries of netCDF only name the dimensions. */
    private static final String[] KEYS = {
        "zarr_format",
        "shape",
        "chunks",
        "dtype",
        "compressor",
        "fill_value",
        "order",
        "filters",
        "dimension_separator",
        "_nczarr_array",
        "_NCZARR_ARRAY"
    };

    private ZarrVersion2() {}

    static ZarrArray parse(Map<String, @Nullable Object> json) {
        ZarrJson.requireOnly(json, KEYS);
        ZarrJson.choice(json, "zarr_format", "2");
        ElementCode code = ElementCode.parse(String.valueOf(json.get("dtype")));
        int[] chunk = ZarrJson.ints(json, "chunks");

        return new ZarrArray(
                code,
                ZarrJson.longs(json, "shape"),
                new ChunkGrid(chunk),
                new ChunkNames("", ZarrJson.choice(json, "dimension_separator", ".", "/")),
                coding(json, code, chunk.length),
                FillValue.parse(json.get("fill_value"), code));
    }

    private static ChunkCoding coding(Map<String, @Nullable Object> json, ElementCode code, int rank) {
        List<@Nullable Object> steps = new ArrayList<>();
        if (json.get("filters") != null) {
            steps.addAll(ZarrJson.list(json, "filters"));
        }
        if (json.get("compressor") != null) {
            steps.add(json.get("compressor"));
        }
        List<ByteCodec> codecs = steps.stream()
                .map(step -> ByteCodec.of(step instanceof Map<?, ?> map ? String.valueOf(map.get("id")) : "" + step))
                .toList();
        ChunkCoding packed = new ChunkCoding.Packed(codecs, new ChunkCoding.Elements(code));
        return ZarrJson.choice(json, "order", "C", "F").equals("F")
                ? ChunkCoding.Transposed.reversed(rank, packed)
                : packed;
    }
}
