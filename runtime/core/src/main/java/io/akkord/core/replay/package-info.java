/**
 * The rules and tables that keep a body from doing anything twice when it runs again.
 * Each instance belongs to one thread at a time.
 */
@NullMarked
package io.akkord.core.replay;

import org.jspecify.annotations.NullMarked;
