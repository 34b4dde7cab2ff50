/** Arithmetic on dense and sparse rows, with results that do not depend on the number of threads. */
@NullMarked
package io.akkord.learn.internal.matrix;

import org.jspecify.annotations.NullMarked;
