package io.akkord.array.internal.store;

/**
 * Names of the files of chunks.
 *
 * @param prefix before the numbers of their places, such as {@code c/}, or nothing
 * @param separator between the numbers
 */
public record ChunkNames(String prefix, String separator) {

    String of(int... place) {
        if (place.length == 0) {
            return prefix.isEmpty() ? "0" : "c";
        }
        StringBuilder text = new StringBuilder(prefix);
        for (int axis = 0; axis < place.length; axis++) {
            text.append(axis == 0 ? "" : separator).append(place[axis]);
        }
        return text.toString();
    }

    /** Returns the names with slashes in place of dots, or the other way round. */
    ChunkNames withOtherSeparator() {
        String other = separator.equals("/") ? "." : "/";
        return new ChunkNames(prefix.replace(separator, other), other);
    }
}
