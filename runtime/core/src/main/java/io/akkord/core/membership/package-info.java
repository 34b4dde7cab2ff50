/**
 * Decides, from the lease rows in a shared journal, which coordinators form its one cluster. Nodes, offline tools and the
 * simulator drive these classes, each from a single thread.
 */
package io.akkord.core.membership;
