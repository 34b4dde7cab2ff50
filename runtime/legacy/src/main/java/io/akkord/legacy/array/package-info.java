/** The operations that only the array graphs of earlier releases name. */
@NullMarked
package io.akkord.legacy.array;

import org.jspecify.annotations.NullMarked;
