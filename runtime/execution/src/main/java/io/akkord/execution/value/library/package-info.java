/** The values of well-known libraries. They are reached by reflection, because the code that a program sends has its own copy of a library. For the converters, in any thread. */
@NullMarked
package io.akkord.execution.value.library;

import org.jspecify.annotations.NullMarked;
