package io.akkord.stream.connect;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds an undecoded record together with the metadata from its source.
 *
 * @param split the partition or file, as returned by {@link Source#describe}
 * @param offset the position of the record in its split
 * @param key the key, or null if the record has no key
 * @param value the value, or null for a tombstone
 * @param headers the headers in their original order; a name may occur several times
 * @param timestamp the timestamp that the source stores for the record, if any
 */
public record SourceRecord(
        String split,
        long offset,
        byte @Nullable [] key,
        byte @Nullable [] value,
        List<Header> headers,
        Optional<Instant> timestamp) {

    /**
     * Holds one header of a record.
     *
     * @param name the name of the header
     * @param value the content of the header, which may be null
     */
    public record Header(String name, byte @Nullable [] value) {}

    /**
     * Returns the value of the last header with the given name. The result is empty if the header is missing or its
     * value is null.
     */
    public Optional<byte[]> header(String name) {
        return headers.stream()
                .filter(header -> header.name().equals(name))
                .reduce((earlier, later) -> later)
                .map(Header::value);
    }
}
