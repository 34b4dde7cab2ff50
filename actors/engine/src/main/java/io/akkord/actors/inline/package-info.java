/** Small results that stand in the journal itself, and how they are read again. */
@NullMarked
package io.akkord.actors.inline;

import org.jspecify.annotations.NullMarked;
