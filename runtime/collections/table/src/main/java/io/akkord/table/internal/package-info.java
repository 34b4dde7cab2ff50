/** Gives other packages what they need of {@code io.akkord.table} beyond its API. Any thread may call it. */
@NullMarked
package io.akkord.table.internal;

import org.jspecify.annotations.NullMarked;
