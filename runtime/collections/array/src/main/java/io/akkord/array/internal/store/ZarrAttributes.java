package io.akkord.array.internal.store;

import io.akkord.array.Block;
import io.akkord.array.DType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Interprets the attributes of a Zarr array that change the meaning of its numbers, as xarray does. */
record ZarrAttributes(
        ArrayFile directory,
        ElementCode code,
        Map<?, ?> attributes,
        @Nullable Object impliedMark) {

    private static final String SCALE = "scale_factor";
    private static final String OFFSET = "add_offset";

    /** In version 2, xarray keeps the attribute {@code _FillValue} as the array's fill value. */
    static ZarrAttributes read(ArrayFile directory, int format, ElementCode code) throws IOException {
        Map<?, ?> metadata = json(directory.resolve(Zarr.metadataName(format)));
        if (format == 3) {
            return new ZarrAttributes(
                    directory, code, metadata.get("attributes") instanceof Map<?, ?> map ? map : Map.of(), null);
        }
        ArrayFile file = directory.resolve(".zattrs");
        Map<?, ?> attributes = file.exists() ? json(file) : Map.of();
        boolean isOfDataset = attributes.containsKey("_ARRAY_DIMENSIONS");
        return new ZarrAttributes(directory, code, attributes, isOfDataset ? metadata.get("fill_value") : null);
    }

    private static Map<?, ?> json(ArrayFile file) throws IOException {
        try {
            return ZarrJson.object(file.text());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    Optional<Packing> packing() {
        requireStoredSign();
        boolean isScaled = attributes.get(SCALE) != null || attributes.get(OFFSET) != null;
        List<Block> missing = code.type() == DType.BOOLEAN ? List.of() : missing(isScaled);
        if (!isScaled && missing.isEmpty()) {
            return Optional.empty();
        }
        if (code.type() == DType.COMPLEX) {
            throw refusal("has complex numbers with a scale, an offset or a mark for missing values");
        }
        boolean isSingle = code.type() == DType.FLOAT || (!isScaled && code.width() <= Short.BYTES);
        return Optional.of(
                new Packing(isSingle ? DType.FLOAT : DType.DOUBLE, number(SCALE, 1), number(OFFSET, 0), missing));
    }

    private void requireStoredSign() {
        Object unsigned = attributes.get("_Unsigned");
        if (unsigned != null && Boolean.parseBoolean(unsigned.toString()) != (code.kind() == 'u')) {
            throw refusal("has the attribute _Unsigned = " + unsigned + ", but elements of the type " + code);
        }
    }

    private double number(String name, double unset) {
        return switch (attributes.get(name)) {
            case null -> unset;
            case Number number -> number.doubleValue();
            case List<?> list when list.size() == 1 && list.getFirst() instanceof Number only -> only.doubleValue();
            case Object other -> throw refusal("has the attribute " + name + " = " + other + ", which is no number");
        };
    }

    private List<Block> missing(boolean isScaled) {
        List<Object> marks = new ArrayList<>();
        Stream.of("_FillValue", "missing_value").forEach(name -> {
            switch (attributes.get(name)) {
                case null -> {}
                case List<?> list when code.type() != DType.COMPLEX -> marks.addAll(list);
                case Object one -> marks.add(one);
            }
        });
        if (impliedMark != null) {
            // Zero is the fill value of any array for which none was chosen.
            if (!isScaled && marks.isEmpty() && impliedMark instanceof Number zero && zero.doubleValue() == 0) {
                throw refusal("has named dimensions and the fill value 0, so its zeros are missing values for xarray,"
                        + " but numbers for other tools");
            }
            marks.add(impliedMark);
        }
        return marks.stream().flatMap(mark -> element(mark).stream()).distinct().toList();
    }

    /** Is empty for NaN, which needs no replacement and equals no integer. */
    private Optional<Block> element(Object mark) {
        Object plain = mark instanceof List<?> parts
                ? parts.stream().map(ZarrAttributes::decoded).toList()
                : decoded(mark);
        if (plain.toString().contains("NaN")) {
            return Optional.empty();
        }
        try {
            return Optional.of(FillValue.parse(plain, code).one());
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw refusal("marks missing values with " + mark + ", which is no element of the type " + code);
        }
    }

    /** In version 3, xarray writes a floating-point mark as the Base64 form of a double. */
    private static Object decoded(Object mark) {
        return mark instanceof String text && text.matches("[A-Za-z0-9+/]{11}=")
                ? ByteBuffer.wrap(Base64.getDecoder().decode(text))
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .getDouble()
                : mark;
    }

    private IllegalArgumentException refusal(String problem) {
        return new IllegalArgumentException(directory + " " + problem
                + "; open the stored numbers with ChunkedArrays.rawZarr, and convert them yourself");
    }
}
