/** How many workers the expected work asks for. For metrics, and for whoever starts and ends workers; values, for any thread. */
@NullMarked
package io.akkord.core.scaling;

import org.jspecify.annotations.NullMarked;
