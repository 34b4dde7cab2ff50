/** Converts the segments and snapshots of earlier releases. */
@NullMarked
package io.akkord.legacy.graph;

import org.jspecify.annotations.NullMarked;
