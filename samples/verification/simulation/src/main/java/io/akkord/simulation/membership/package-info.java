/** Simulates the leases of coordinators under partial failures. A run is confined to one thread. */
@NullMarked
package io.akkord.simulation.membership;

import org.jspecify.annotations.NullMarked;
