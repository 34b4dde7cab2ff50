/** The stored form of what the index of a journal says of graphs. */
@NullMarked
package io.akkord.persistence.index;

import org.jspecify.annotations.NullMarked;
