package io.akkord.stream.connect;

/**
 * Describes a range of offsets within one split of a source, such as a Kafka partition or a file.
 *
 * @param split the permanent name of the split within its source
 * @param from the first offset to read, inclusive
 * @param to the offset at which reading stops, exclusive
 * @param end the offset after all records that are currently available in the split
 * @param memo source-specific information that the stream stores and passes to the next survey
 */
public record Range(String split, long from, long to, long end, String memo) {}
