/** Fits linear models to dense or sparse rows by preconditioned L-BFGS. */
@NullMarked
package io.akkord.learn.linear.internal;

import org.jspecify.annotations.NullMarked;
