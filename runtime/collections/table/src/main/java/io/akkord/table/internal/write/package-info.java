/** Sinks that make files and chunks of arrays. For the library only; they run in the thread of their task. */
package io.akkord.table.internal.write;
