/** The clock as a source; for any thread. */
@NullMarked
package io.akkord.stream.internal.clock;

import org.jspecify.annotations.NullMarked;
