/** The threads on which the bodies of tasks stay parked while they wait. */
@NullMarked
package io.akkord.execution.parking;

import org.jspecify.annotations.NullMarked;
