package io.akkord.core.graph;

/**
 * What a client had in a static field that an operation can read. The value itself never travels.
 *
 * @param field the binary name of the class, a dot and the name of the field; for a declared operation, also the version of the code
 * @param isSetting whether the field is an input of the work, rather than state that tasks assign. A declared operation
 *     compares the others only if its code was uploaded
 */
public record StaticValue(String field, int checksum, boolean isSetting) {}
