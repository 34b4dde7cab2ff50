/**
 * Code that travels: how a client packs its program, how the cluster stores it, and how a worker loads it. For sessions, gateways
 * and workers. Each class says which threads may enter it; most of them wait for a disk.
 */
@NullMarked
package io.akkord.execution.code;

import org.jspecify.annotations.NullMarked;
