/** What the Kotlin compiler makes of programs, told without its library. For all of execution, and any thread. */
@NullMarked
package io.akkord.execution.kotlin;

import org.jspecify.annotations.NullMarked;
