package io.akkord.execution.value.layout;

/**
 * An object that was read without its class: either the value of a member that no longer exists, or a value that is only compared.
 *
 * @param type the name of its class
 * @param content its members by name, its elements, or the name of its constant
 */
public record Classless(String type, Object content) {}
