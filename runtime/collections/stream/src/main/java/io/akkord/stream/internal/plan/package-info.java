/** What a stream does, as a value that travels. Immutable. */
@NullMarked
package io.akkord.stream.internal.plan;

import org.jspecify.annotations.NullMarked;
