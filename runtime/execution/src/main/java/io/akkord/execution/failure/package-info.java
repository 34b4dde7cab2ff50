/** The fields of exceptions as values, without Java serialization. Any thread. */
@NullMarked
package io.akkord.execution.failure;

import org.jspecify.annotations.NullMarked;
