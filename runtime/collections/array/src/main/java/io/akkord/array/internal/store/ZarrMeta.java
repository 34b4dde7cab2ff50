package io.akkord.array.internal.store;

import io.akkord.array.DType;
import java.util.Arrays;

/**
 * Metadata of a Zarr array that is saved here, of version 2 or 3 of the format.
 *
 * @param code of an element, as {@link ElementCode} writes it
 * @param chunk lengths of a chunk; chunks at the ends are stored whole too
 * @param codec the compression of the chunks, or {@code none}
 * @param fill what stands where no chunk is stored
 * @param separator between the numbers of a chunk's name
 * @param prefix of a chunk's name
 */
public record ZarrMeta(
        String code, long[] shape, int[] chunk, String codec, double fill, String separator, String prefix) {

    /** That of an array to be saved. */
    public static ZarrMeta of(DType type, long[] shape, int[] chunk, int version) {
        boolean isSecond = version == 2;
        return new ZarrMeta(
                ElementCode.of(type).toString(), shape, chunk, "none", 0, isSecond ? "." : "/", isSecond ? "" : "c/");
    }

    /** The name of a chunk's file. */
    String chunkName(int... place) {
        return new ChunkNames(prefix, separator).of(place);
    }

    /** The fill value of what is written here. */
    private String nothing() {
        return switch (ElementCode.parse(code).type()) {
            case BOOLEAN -> "false";
            case COMPLEX -> "[0.0, 0.0]";
            default -> "0";
        };
    }

    /** The metadata as a file of version 2, or 3, of the format. */
    public String json(int version) {
        String lengths = Arrays.toString(shape);
        String chunks = Arrays.toString(chunk);
        if (version == 2) {
            return "{\"zarr_format\": 2, \"shape\": " + lengths + ", \"chunks\": " + chunks + ", \"dtype\": \"" + code
                    + "\", \"compressor\": null, \"fill_value\": " + nothing()
                    + ", \"order\": \"C\", \"filters\": null}\n";
        }
        return "{\"zarr_format\": 3, \"node_type\": \"array\", \"shape\": " + lengths + ", \"data_type\": \""
                + ZarrVersion3.name(code)
                + "\", \"chunk_grid\": {\"name\": \"regular\", \"configuration\": {\"chunk_shape\": " + chunks
                + "}}, \"chunk_key_encoding\": {\"name\": \"default\", \"configuration\": {\"separator\": \"/\"}},"
                + " \"fill_value\": " + nothing()
                + ", \"codecs\": [{\"name\": \"bytes\", \"configuration\": {\"endian\": \"little\"}}],"
                + " \"attributes\": {}}\n";
    }
}
