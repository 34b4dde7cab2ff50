/** Messages between actors. Remote ones travel as CBOR through a serializer of their own; local ones never leave the node. */
@NullMarked
package io.akkord.actors.protocol;

import org.jspecify.annotations.NullMarked;
