/**
 * What a node counts for those who watch it, in plain numbers: no library of metrics is known here. It decides nothing. Each meter
 * belongs to the thread of one supervisor; all else may be read from any thread.
 */
@NullMarked
package io.akkord.actors.statistics;

import org.jspecify.annotations.NullMarked;
