/**
 * Direct TCP connections between nodes, which carry the frames of links without a thread or an actor between the sender and the
 * socket. What such a connection does not take goes through Akka, as everything else does.
 */
@NullMarked
package io.akkord.actors.connection;

import org.jspecify.annotations.NullMarked;
