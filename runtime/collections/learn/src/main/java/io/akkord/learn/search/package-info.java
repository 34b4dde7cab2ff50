/**
 * Tunes hyperparameters with grid search, random search and successive halving, all within one dynamic graph. Searches
 * and results can be shared between threads.
 */
@NullMarked
package io.akkord.learn.search;

import org.jspecify.annotations.NullMarked;
