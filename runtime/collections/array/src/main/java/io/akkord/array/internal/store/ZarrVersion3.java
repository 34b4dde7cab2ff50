package io.akkord.array.internal.store;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Understands metadata of version 3 of the Zarr format: the file zarr.json. */
final class ZarrVersion3 {

    private static final Map<String, String> TYPES = Map.ofEntries(
            Map.entry("bool", "|b1"),
            Map.entry("int8", "|i1"),
            Map.entry("uint8", "|u1"),
            Map.entry("int16", "<i2"),
            Map.entry("uint16", "<u2"),
            Map.entry("int32", "<i4"),
            Map.entry("uint32", "<u4"),
            Map.entry("int64", "<i8"),
            Map.entry("uint64", "<u8"),
            Map.entry("float16", "<f2"),
            Map.entry("float32", "<f4"),
            Map.entry("float64", "<f8"),
            Map.entry("complex64", "<c8"),
            Map.entry("complex128", "<c16"));

    private static final String[] KEYS = {
        "zarr_format",
        "node_type",
        "shape",
        "data_type",
        "chunk_grid",
        "chunk_key_encoding",
        "fill_value",
        "codecs",
        "attributes",
        "storage_transformers",
        "dimension_names"
    };

    private ZarrVersion3() {}

    /** Zarr's name for elements that are written like this. */
    static String name(String code) {
        return TYPES.entrySet().stream()
                .filter(entry -> entry.getValue().equals(code))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }

    static ZarrArray parse(Map<String, @Nullable Object> json) {
        if (!"array".equals(json.get("node_type"))) {
            throw new IllegalArgumentException(
                    "it describes a " + json.get("node_type") + " instead of an array; open one of the arrays in it");
        }
        ZarrJson.requireOnly(json, KEYS);
        ZarrJson.choice(json, "zarr_format", "3");
        if (json.get("storage_transformers") instanceof List<?> list && !list.isEmpty()) {
            throw new IllegalArgumentException("it has storage transformers, which are not supported: " + list);
        }

        if (!"regular".equals(name(json.get("chunk_grid")))) {
            throw new IllegalArgumentException(
                    "its chunk grid is \"" + name(json.get("chunk_grid")) + "\"; only regular grids are supported");
        }
        Map<?, ?> grid = configuration(json.get("chunk_grid"), "chunk_shape");
        String type = TYPES.get(name(json.get("data_type")));
        ElementCode code = ElementCode.parse(type == null ? String.valueOf(json.get("data_type")) : type);
        FillValue fill = FillValue.parse(json.get("fill_value"), code);
        return new ZarrArray(
                code,
                ZarrJson.longs(json, "shape"),
                new ChunkGrid(ZarrJson.ints(grid, "chunk_shape")),
                names(json.get("chunk_key_encoding")),
                coding(ZarrJson.list(json, "codecs"), code, fill),
                fill);
    }

    private static ChunkNames names(@Nullable Object encoding) {
        return switch (name(encoding)) {
            case "v2" ->
                new ChunkNames("", ZarrJson.choice(configuration(encoding, "separator"), "separator", ".", "/"));
            case "default" -> {
                String separator = ZarrJson.choice(configuration(encoding, "separator"), "separator", "/", ".");
                yield new ChunkNames("c" + separator, separator);
            }
            default ->
                throw new IllegalArgumentException(
                        "its chunk key encoding is \"" + name(encoding) + "\"; only default and v2 are supported");
        };
    }

    /** The first codecs turn the axes, one makes bytes, and the rest change these. */
    private static ChunkCoding coding(List<?> codecs, ElementCode code, FillValue fill) {
        if (codecs.isEmpty()) {
            throw new IllegalArgumentException("none of its codecs converts elements to bytes");
        }
        List<?> rest = codecs.subList(1, codecs.size());
        Object first = codecs.getFirst();
        return switch (name(first)) {
            case "transpose" ->
                new ChunkCoding.Transposed(
                        ZarrJson.ints(configuration(first, "order"), "order"), coding(rest, code, fill));
            case "bytes" -> packed(rest, new ChunkCoding.Elements(code.withOrder(isLittleEndian(first))));
            case "sharding_indexed" ->
                packed(
                        rest,
                        shards(
                                configuration(first, "chunk_shape", "codecs", "index_codecs", "index_location"),
                                code,
                                fill));
            default ->
                throw new IllegalArgumentException("its codec \"" + name(codecs.getFirst())
                        + "\" is not supported; the first codec must be transpose, bytes or sharding_indexed");
        };
    }

    private static ChunkCoding packed(List<?> codecs, ChunkCoding inside) {
        return codecs.isEmpty() ? inside : new ChunkCoding.Packed(byteCodecs(codecs), inside);
    }

    private static List<ByteCodec> byteCodecs(List<?> codecs) {
        return codecs.stream().map(codec -> ByteCodec.of(name(codec))).toList();
    }

    private static Shards shards(Map<?, ?> own, ElementCode code, FillValue fill) {
        List<?> index = ZarrJson.list(own, "index_codecs");
        List<ByteCodec> checks = byteCodecs(index.subList(Math.min(1, index.size()), index.size()));
        if (index.isEmpty()
                || !"bytes".equals(name(index.getFirst()))
                || !isLittleEndian(index.getFirst())
                || checks.stream().anyMatch(codec -> codec != ByteCodec.CRC32C)) {
            throw new IllegalArgumentException("the index of its shards is stored by " + index
                    + "; only little-endian bytes are supported, with or without crc32c");
        }
        return new Shards(
                new ChunkGrid(ZarrJson.ints(own, "chunk_shape")),
                coding(ZarrJson.list(own, "codecs"), code, fill),
                checks,
                ZarrJson.choice(own, "index_location", "end", "start").equals("start"),
                fill);
    }

    /** Extensions are named by a text, or by an object with a name and a configuration. */
    private static String name(@Nullable Object extension) {
        return String.valueOf(extension instanceof Map<?, ?> map ? map.get("name") : extension);
    }

    private static Map<?, ?> configuration(@Nullable Object extension, String... known) {
        Map<?, ?> configuration =
                extension instanceof Map<?, ?> map && map.get("configuration") instanceof Map<?, ?> own
                        ? own
                        : Map.of();
        ZarrJson.requireOnly(configuration, known);
        return configuration;
    }

    private static boolean isLittleEndian(@Nullable Object bytes) {
        return ZarrJson.choice(configuration(bytes, "endian"), "endian", "little", "big")
                .equals("little");
    }
}
