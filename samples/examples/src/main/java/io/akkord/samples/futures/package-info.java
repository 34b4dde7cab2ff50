/** Short programs that the guide to futures shows; each runs in any session. */
@NullMarked
package io.akkord.samples.futures;

import org.jspecify.annotations.NullMarked;
