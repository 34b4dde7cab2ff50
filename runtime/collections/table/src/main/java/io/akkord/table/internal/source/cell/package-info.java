/**
 * Values as they are written in text files: reads them exactly or not at all, and guesses types with the same readers. For sources
 * only; records are for any thread, other objects for one.
 */
package io.akkord.table.internal.source.cell;
