/**
 * Speaks to the clients and nodes of older releases. Only {@code FormerProtocols} uses this package, and its classes have no
 * mutable state.
 */
package io.akkord.actors.compat;
