/** Finds the rules by which a collection differs from the standard ones, for the codec of values. Any thread may use it. */
@NullMarked
package io.akkord.execution.value.rules;

import org.jspecify.annotations.NullMarked;
