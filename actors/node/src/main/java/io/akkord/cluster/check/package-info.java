/**
 * What can be wrong with a node, its machine, or its way into a cluster, found out by trying. Nodes and clients use these checks when
 * they join, and {@code akkord doctor} shows them all. They wait for the network and for disks: call them from a thread that may wait.
 */
@NullMarked
package io.akkord.cluster.check;

import org.jspecify.annotations.NullMarked;
