/** The operations and values that only the trainings of earlier releases name. */
@NullMarked
package io.akkord.legacy.learn;

import org.jspecify.annotations.NullMarked;
