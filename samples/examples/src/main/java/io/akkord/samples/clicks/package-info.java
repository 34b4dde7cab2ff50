/** A stream of clicks and its sums, with all that makes and checks them. */
@NullMarked
package io.akkord.samples.clicks;

import org.jspecify.annotations.NullMarked;
