/**
 * Reads and writes Delta Lake tables. It is reached only through services. {@link io.akkord.table.internal.delta.DeltaWriter}
 * runs in the program that writes, and all access to files happens in tasks, each with instances of its own.
 */
package io.akkord.table.internal.delta;
