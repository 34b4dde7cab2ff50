/** What nodes measure, for the console. It may be lost, and decides nothing. Each class says by which threads it is used. */
@NullMarked
package io.akkord.actors.measure;

import org.jspecify.annotations.NullMarked;
