/**
 * The catalogue of a cluster's graphs, which decides when graphs are woken and pruned, and keeps the accounts for
 * quotas. Unless a class says otherwise, it is confined to the thread of the catalogue's timers.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.core.catalogue;
