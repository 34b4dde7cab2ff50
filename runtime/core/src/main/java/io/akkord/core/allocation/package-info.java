/**
 * Orders the work of all graphs. Supervisors claim slots, and one allocator grants them by pool, priority and weight. Nothing here
 * is recorded, and safety never depends on it. The records are immutable, and the allocator is confined to the catalogue's thread.
 */
@NullMarked
package io.akkord.core.allocation;

import org.jspecify.annotations.NullMarked;
