/** What the fields of an object do not tell: that it is a constant, or that it needs its transient state. For the codec, in any thread. */
@NullMarked
package io.akkord.execution.value.state;

import org.jspecify.annotations.NullMarked;
