/** How a client proves its name, and what a node knows to check it. Values, for any thread. */
@NullMarked
package io.akkord.actors.access;

import org.jspecify.annotations.NullMarked;
