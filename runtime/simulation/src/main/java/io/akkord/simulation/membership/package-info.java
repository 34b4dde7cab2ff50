/** Simulates the leases of coordinators under partial failures. A run is confined to one thread. */
package io.akkord.simulation.membership;
