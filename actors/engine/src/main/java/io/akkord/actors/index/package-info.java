/** Keeps the index of graphs up to date, and answers from it what needs no history. */
@NullMarked
package io.akkord.actors.index;

import org.jspecify.annotations.NullMarked;
