/** A graph in the program's own actor system, whose values Akka Serialization Jackson stores and migrates. */
@NullMarked
package io.akkord.samples.migration;

import org.jspecify.annotations.NullMarked;
