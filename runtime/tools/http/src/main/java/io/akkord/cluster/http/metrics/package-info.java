/** The metrics of a node. Each is read from what the node counts anyway, by the thread of the request that asks for it. */
@NullMarked
package io.akkord.cluster.http.metrics;

import org.jspecify.annotations.NullMarked;
