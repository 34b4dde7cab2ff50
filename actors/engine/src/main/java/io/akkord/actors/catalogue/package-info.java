/** The catalogue of open and ended graphs: one event-sourced actor for all coordinators. */
@NullMarked
package io.akkord.actors.catalogue;

import org.jspecify.annotations.NullMarked;
