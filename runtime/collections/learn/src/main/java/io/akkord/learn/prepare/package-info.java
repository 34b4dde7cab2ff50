/**
 * Provides preprocessing steps, which are fitted to the training data and saved with the model. Steps can be shared
 * between threads.
 */
@NullMarked
package io.akkord.learn.prepare;

import org.jspecify.annotations.NullMarked;
