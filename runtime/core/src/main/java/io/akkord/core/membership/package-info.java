/**
 * Decides, from the lease rows in a shared journal, which coordinators form its one cluster. Nodes, offline tools and the
 * simulator drive these classes, each from a single thread.
 */
@NullMarked
package io.akkord.core.membership;

import org.jspecify.annotations.NullMarked;
