/** SQL over windows, by the engine of {@code akkord-table}; for the thread of a task. */
@NullMarked
package io.akkord.stream.internal.sql;

import org.jspecify.annotations.NullMarked;
