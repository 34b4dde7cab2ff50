/**
 * The operations that tasks run on blocks. Public because operations travel by name; users do not call them.
 */
@NullMarked
package io.akkord.array.internal.kernel;

import org.jspecify.annotations.NullMarked;
