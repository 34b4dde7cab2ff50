/** The drill {@code akkord run orders}: sagas on a cluster whose processes are killed and whose code is changed. The chaos suite runs the same sagas. */
@NullMarked
package io.akkord.samples.orders;

import org.jspecify.annotations.NullMarked;
