/**
 * How many workers the expected work asks for, and which are started and ended for it. For metrics and scalers. Values are for any
 * thread, a policy is for one.
 */
@NullMarked
package io.akkord.core.scaling;

import org.jspecify.annotations.NullMarked;
