/** Finds what stores a class as another value: a user's codec, a bound serializer or the form of a library. For the codec, in any thread. */
@NullMarked
package io.akkord.execution.value.convert;

import org.jspecify.annotations.NullMarked;
