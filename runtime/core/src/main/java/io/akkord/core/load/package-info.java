/**
 * The load that all graphs put on the workers, and the offers of free slots to graphs whose tasks wait elsewhere. Nothing here is
 * recorded, and no result depends on it. {@link io.akkord.core.load.ClusterLoad} is shared by the threads of a coordinator's
 * supervisors and of its worker registry, and the records are immutable.
 */
@NullMarked
package io.akkord.core.load;

import org.jspecify.annotations.NullMarked;
