/**
 * Evaluates models with metrics, cross-validation, permutation importance and SVG plots. Results can be shared between
 * threads.
 */
@NullMarked
package io.akkord.learn.evaluate;

import org.jspecify.annotations.NullMarked;
