/**
 * The part of the checkpoint store that the journal's database holds, as nodes and tools see it. All classes are safe for use by
 * several threads, and their methods may wait for the network.
 */
@NullMarked
package io.akkord.execution.rows;

import org.jspecify.annotations.NullMarked;
